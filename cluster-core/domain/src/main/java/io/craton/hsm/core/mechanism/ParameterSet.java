package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The parameter sets of keys that are byte strings: Edwards and Montgomery curves (RFC 8032, RFC 7748), FIPS 203, 204
 * and 205, and X-Wing (draft-connolly-cfrg-xwing-kem-10). CKA_EC_PARAMS selects a curve by object identifier or by name
 * (PKCS#11 3.2, sections 6.3.5 to 6.3.8). CKA_PARAMETER_SET selects the other sets. Lengths are in bytes.
 */
public enum ParameterSet {
    ED25519(KeyType.EC_EDWARDS, "06032b6570", "edwards25519", 255, 32, 64),
    ED448(KeyType.EC_EDWARDS, "06032b6571", "edwards448", 448, 57, 114),
    X25519(KeyType.EC_MONTGOMERY, "06032b656e", "curve25519", 255, 32, 32),
    X448(KeyType.EC_MONTGOMERY, "06032b656f", "curve448", 448, 56, 56),
    ML_KEM_512(KeyType.ML_KEM, 1, "0609608648016503040401", 800, 1632, 64, 768),
    ML_KEM_768(KeyType.ML_KEM, 2, "0609608648016503040402", 1184, 2400, 64, 1088),
    ML_KEM_1024(KeyType.ML_KEM, 3, "0609608648016503040403", 1568, 3168, 64, 1568),
    ML_DSA_44(KeyType.ML_DSA, 1, "0609608648016503040311", 1312, 2560, 32, 2420),
    ML_DSA_65(KeyType.ML_DSA, 2, "0609608648016503040312", 1952, 4032, 32, 3309),
    ML_DSA_87(KeyType.ML_DSA, 3, "0609608648016503040313", 2592, 4896, 32, 4627),
    SLH_DSA_SHA2_128S(KeyType.SLH_DSA, 1, "0609608648016503040314", 32, 64, 0, 7856),
    SLH_DSA_SHAKE_128S(KeyType.SLH_DSA, 2, "060960864801650304031a", 32, 64, 0, 7856),
    SLH_DSA_SHA2_128F(KeyType.SLH_DSA, 3, "0609608648016503040315", 32, 64, 0, 17088),
    SLH_DSA_SHAKE_128F(KeyType.SLH_DSA, 4, "060960864801650304031b", 32, 64, 0, 17088),
    SLH_DSA_SHA2_192S(KeyType.SLH_DSA, 5, "0609608648016503040316", 48, 96, 0, 16224),
    SLH_DSA_SHAKE_192S(KeyType.SLH_DSA, 6, "060960864801650304031c", 48, 96, 0, 16224),
    SLH_DSA_SHA2_192F(KeyType.SLH_DSA, 7, "0609608648016503040317", 48, 96, 0, 35664),
    SLH_DSA_SHAKE_192F(KeyType.SLH_DSA, 8, "060960864801650304031d", 48, 96, 0, 35664),
    SLH_DSA_SHA2_256S(KeyType.SLH_DSA, 9, "0609608648016503040318", 64, 128, 0, 29792),
    SLH_DSA_SHAKE_256S(KeyType.SLH_DSA, 10, "060960864801650304031e", 64, 128, 0, 29792),
    SLH_DSA_SHA2_256F(KeyType.SLH_DSA, 11, "0609608648016503040319", 64, 128, 0, 49856),
    SLH_DSA_SHAKE_256F(KeyType.SLH_DSA, 12, "060960864801650304031f", 64, 128, 0, 49856),
    /** The private key is the seed itself (section 5.2). */
    XWING(KeyType.CRATON_XWING, 1, "060b2b0601040183e62d81c87a", 1216, 32, 0, 1120);

    private static final byte PRINTABLE_STRING = 0x13;

    private final KeyType keyType;
    private final int number;
    private final Octets identifier;
    private final Octets name;
    private final int size;
    private final int publicBytes;
    private final int privateBytes;
    private final int seedBytes;
    private final int outputBytes;

    /** A curve, whose private keys are random bytes. */
    ParameterSet(KeyType keyType, String identifier, String name, int bits, int keyBytes, int outputBytes) {
        this.keyType = keyType;
        this.number = 0;
        this.identifier = Octets.ofHex(identifier);
        this.name = printable(name);
        this.size = bits;
        this.publicBytes = keyBytes;
        this.privateBytes = keyBytes;
        this.seedBytes = 0;
        this.outputBytes = outputBytes;
    }

    ParameterSet(
            KeyType keyType,
            int number,
            String identifier,
            int publicBytes,
            int privateBytes,
            int seedBytes,
            int outputBytes) {
        this.keyType = keyType;
        this.number = number;
        this.identifier = Octets.ofHex(identifier);
        this.name = Octets.EMPTY;
        this.size = publicBytes;
        this.publicBytes = publicBytes;
        this.privateBytes = privateBytes;
        this.seedBytes = seedBytes;
        this.outputBytes = outputBytes;
    }

    private static Octets printable(String name) {
        byte[] encoded = new byte[2 + name.length()];
        encoded[0] = PRINTABLE_STRING;
        encoded[1] = (byte) name.length();
        System.arraycopy(name.getBytes(StandardCharsets.US_ASCII), 0, encoded, 2, name.length());
        return Octets.wrap(encoded);
    }

    public KeyType keyType() {
        return keyType;
    }

    /** The value of CKA_PARAMETER_SET; 0 for a curve. */
    public int number() {
        return number;
    }

    /** The DER-encoded object identifier of the algorithm with these parameters (RFC 8410, RFC 9881, RFC 9909, RFC 9935, section 5.8 of X-Wing). */
    public Octets identifier() {
        return identifier;
    }

    /** The size of a key in the unit of its mechanisms: bits of the field for a curve, else bytes of the public key. */
    public int size() {
        return size;
    }

    public boolean isCurve() {
        return number == 0;
    }

    public int publicBytes() {
        return publicBytes;
    }

    /** The length of the private key in CKA_VALUE. */
    public int privateBytes() {
        return privateBytes;
    }

    /** The length of the seed from which a private key is derived; 0 if there is no separate seed. */
    public int seedBytes() {
        return seedBytes;
    }

    /**
     * The number of random bytes needed to generate a key. In FIPS 205, three quarters of the private key are random
     * and the rest is computed.
     */
    public int randomBytes() {
        return seedBytes > 0 ? seedBytes : keyType == KeyType.SLH_DSA ? privateBytes / 4 * 3 : privateBytes;
    }

    /** The length of a signature, a ciphertext, or the shared secret of a Montgomery curve. */
    public int outputBytes() {
        return outputBytes;
    }

    /** The set with that object identifier. */
    public static Optional<ParameterSet> withIdentifier(Octets identifier) {
        return first(set -> set.identifier.equals(identifier));
    }

    /**
     * The parameter set that a key selects. Empty if it is unknown, or the key type has no parameter sets.
     *
     * @param curve the value of {@code CKA_EC_PARAMS}
     * @param wanted the value of {@code CKA_PARAMETER_SET}, or 0
     */
    public static Optional<ParameterSet> selectedBy(KeyType keyType, Optional<Octets> curve, long wanted) {
        return first(set -> set.keyType == keyType
                && (set.isCurve()
                        ? curve.equals(Optional.of(set.identifier)) || curve.equals(Optional.of(set.name))
                        : set.number == wanted));
    }

    private static Optional<ParameterSet> first(Predicate<ParameterSet> wanted) {
        return Arrays.stream(values()).filter(wanted).findFirst();
    }
}
