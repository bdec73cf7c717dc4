package io.craton.hsm.core.access;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.mechanism.Mechanism;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Names the data of a signature for approvers and auditors, in lower-case hexadecimal. It is the SHA-256 of the message,
 * or the hash that the caller has supplied in its place. A file therefore has the same digest whether the token or the
 * caller hashes it with SHA-256.
 */
public final class SignedDigest {
    /** Marks the SHA-256 of an input that is neither a message nor a hash, so that it never stands for a file. */
    private static final String RAW = "raw-";

    private static final int MIN_HASH_BYTES = 20;
    private static final int MAX_HASH_BYTES = 64;
    private static final Pattern FORM =
            Pattern.compile("(?:[0-9a-f]{2}){" + MIN_HASH_BYTES + "," + MAX_HASH_BYTES + "}|" + RAW + "[0-9a-f]{64}");

    /** The DigestInfo of SHA-256, SHA-384 or SHA-512 (RFC 8017, section 9.2), with the hash as a group. */
    private static final Pattern DIGEST_INFO = Pattern.compile("3031300d060960864801650304020105000420(.{64})"
            + "|3041300d060960864801650304020205000430(.{96})|3051300d060960864801650304020305000440(.{128})");

    private static final int MAX_DIGEST_INFO_BYTES = 19 + MAX_HASH_BYTES;

    private SignedDigest() {}

    public static String of(Mechanism mechanism, Slice input) {
        MessageDigest hash = Sha256.newDigest();
        hash.update(input.array(), input.offset(), input.length());
        String whole = ofMessage(hash);
        return switch (mechanism) {
            case ECDSA, RSA_PKCS_PSS, HASH_ML_DSA, HASH_SLH_DSA ->
                input.length() >= MIN_HASH_BYTES && input.length() <= MAX_HASH_BYTES ? hex(input) : RAW + whole;
            case RSA_PKCS -> inDigestInfo(input).orElse(RAW + whole);
            case RSA_X_509 -> RAW + whole;
            default -> whole;
        };
    }

    /** @param sha256 has received the whole message */
    public static String ofMessage(MessageDigest sha256) {
        return HexFormat.of().formatHex(sha256.digest());
    }

    private static Optional<String> inDigestInfo(Slice input) {
        Matcher info = DIGEST_INFO.matcher(input.length() <= MAX_DIGEST_INFO_BYTES ? hex(input) : "");
        return info.matches()
                ? IntStream.rangeClosed(1, info.groupCount())
                        .mapToObj(info::group)
                        .filter(Objects::nonNull)
                        .findFirst()
                : Optional.empty();
    }

    private static String hex(Slice input) {
        return HexFormat.of().formatHex(input.array(), input.offset(), input.offset() + input.length());
    }

    static boolean isValid(String text) {
        return FORM.matcher(text).matches();
    }
}
