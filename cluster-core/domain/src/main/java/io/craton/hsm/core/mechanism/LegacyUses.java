package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import java.util.List;

/** Recognises the uses that SP 800-131A has retired, which a token serves only if its policy allows them. */
public final class LegacyUses {
    /** The DigestInfo of SHA-1 up to the hash, with and without the parameter NULL (RFC 8017, appendix B.1). */
    private static final List<Octets> SHA1_PREFIXES =
            List.of(Octets.ofHex("3021300906052b0e03021a05000414"), Octets.ofHex("301f300706052b0e03021a0414"));

    private LegacyUses() {}

    /** Whether the mechanism hashes its input with SHA-1 and signs it. An HMAC is not a signature. */
    public static boolean signsWithSha1(Mechanism mechanism, Operation operation) {
        return operation == Operation.SIGN
                && mechanism.algorithm() != Algorithm.HMAC
                && mechanism.hash().filter(Hash.SHA_1::equals).isPresent();
    }

    /** Whether the input of a signature is a SHA-1 hash. With RSA, padding can precede it. */
    public static boolean isSha1Hash(
            Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        int prefixBytes = length - Hash.SHA_1.bytes();
        return switch (mechanism) {
            case ECDSA -> prefixBytes == 0;
            case RSA_PKCS_PSS -> parameters instanceof MechanismParameters.Pss pss && pss.hash() == Hash.SHA_1;
            case RSA_PKCS, RSA_X_509 ->
                SHA1_PREFIXES.stream()
                        .anyMatch(it -> it.length() <= prefixBytes
                                && it.equals(Octets.copyOf(data, offset + prefixBytes - it.length(), it.length())));
            default -> false;
        };
    }

    /** Whether an RSA key of this size is too short for anything but verifying old signatures. */
    public static boolean isWeakRsa(long bits) {
        return bits < KeySizes.RSA.min();
    }

    /** The sizes of a mechanism without those of weak RSA keys. */
    public static KeySizes withoutWeakRsa(Mechanism mechanism, KeySizes sizes) {
        return mechanism.accepts(KeyType.RSA) && isWeakRsa(sizes.min())
                ? KeySizes.bits(KeySizes.RSA.min(), sizes.max())
                : sizes;
    }
}
