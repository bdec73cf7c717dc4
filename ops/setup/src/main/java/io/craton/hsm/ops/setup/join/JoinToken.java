package io.craton.hsm.ops.setup.join;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.craton.hsm.core.Sha256;
import io.craton.hsm.ops.setup.files.SetupException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The permission for one machine to join a cluster: {@code craton1-ID-SECRET-PIN}, all parts in hexadecimal.
 *
 * @param id names the token in lists and logs
 * @param secret 128 random bits
 * @param pin the SHA-256 digest of the public key of the cluster's CA
 */
public record JoinToken(String id, String secret, String pin) {
    private static final String ID = "[0-9a-f]{8}";
    private static final Pattern FORMAT = Pattern.compile("craton1-(" + ID + ")-([0-9a-f]{32})-([0-9a-f]{64})");
    private static final SecureRandom RANDOM = new SecureRandom();

    static JoinToken generate(X509Certificate authority) {
        return new JoinToken(
                random(4), random(16), Sha256.hex(authority.getPublicKey().getEncoded()));
    }

    private static String random(int length) {
        byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Reads the {@link #text} of a token. The message of the {@link SetupException} does not quote it. */
    public static JoinToken parse(String text) {
        Matcher parts = FORMAT.matcher(text.strip());
        if (!parts.matches()) {
            throw new SetupException(
                    "the join token is malformed; copy all of it: it starts with craton1- and has 114 characters");
        }
        return new JoinToken(parts.group(1), parts.group(2), parts.group(3));
    }

    static boolean isId(String text) {
        return text.matches(ID);
    }

    byte[] secretBytes() {
        return secret.getBytes(US_ASCII);
    }

    /** The whole token, with its secret. */
    public String text() {
        return String.join("-", "craton1", id, secret, pin);
    }

    @Override
    public String toString() {
        return "join token " + id;
    }
}
