package io.craton.hsm.crypto.backend;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/**
 * A cryptographic provider, addressed by standard JCA names. Each implementation has its own class loader, so only
 * types from {@code java.base} and this package may cross this interface. Intended for adapters, not for users of the
 * module. Thread-safe, but the engines it creates ({@link Signature}, {@link Cipher}, {@link Mac}, {@link
 * MessageDigest}) are not.
 */
public interface Backend {
    /** The transformation for raw RSA on an input as long as the modulus (RFC 8017, section 5). */
    String UNPADDED_RSA = "RSA/ECB/NoPadding";

    /** The algorithm of a key pair. */
    enum Family {
        RSA,
        EC
    }

    /** The name that the mechanism catalogue uses in its backend preference lists. */
    String name();

    /** The provider name and version, for display. */
    String version();

    /**
     * Whether this is a validated module that performs only approved operations. Such a backend must perform each
     * operation as a whole, including hashing and padding.
     */
    boolean isApproved();

    /**
     * Whether this build offers an algorithm that the catalogue lists for its provider. Some builds omit algorithms.
     *
     * @param algorithm a name as passed to this interface, such as {@code SHA-1} or {@link #UNPADDED_RSA}
     */
    default boolean offers(String algorithm) {
        return true;
    }

    /** @param random used if the provider accepts one; AWS-LC and validated modules use their own generator */
    KeyPair generateRsa(int modulusBits, BigInteger publicExponent, SecureRandom random)
            throws GeneralSecurityException;

    /** {@code curve} is the standard name, such as {@code secp256r1}; {@code random} as above. */
    KeyPair generateEc(String curve, SecureRandom random) throws GeneralSecurityException;

    /** Parses PKCS#8. */
    PrivateKey privateKey(Family family, byte[] pkcs8) throws GeneralSecurityException;

    /**
     * Whether {@link #privateKey} is a sufficient pairwise consistency test for EC keys: it rejects a key unless the
     * public point in the encoding is on the curve and follows from the scalar (SP 800-56A, section 5.6.2.1.4).
     */
    default boolean testsEcPairWhenParsing() {
        return false;
    }

    /** Parses a SubjectPublicKeyInfo. */
    PublicKey publicKey(Family family, byte[] spki) throws GeneralSecurityException;

    /** The x coordinate of the shared point (SP 800-56A, section 5.7.1.2), as wide as the field. */
    byte[] agreeEc(PrivateKey own, PublicKey peer) throws GeneralSecurityException;

    /**
     * Parses or derives a byte-string private key of the named parameter set.
     *
     * @param value the key in its standard encoding, or the random bytes to derive it from; the length distinguishes
     *     the two
     */
    OctetKey.Private octetKey(String set, byte[] value) throws GeneralSecurityException;

    /** Parses a byte-string public key. Throws if the value is not a valid key. */
    OctetKey octetPublicKey(String set, byte[] value) throws GeneralSecurityException;

    /** Parses an HSS public key (RFC 8554, section 6.1). */
    default OctetKey.Verifying hssPublicKey(byte[] value) throws GeneralSecurityException {
        throw new NoSuchAlgorithmException("HSS");
    }

    Signature signature(String algorithm) throws GeneralSecurityException;

    Cipher cipher(String transformation) throws GeneralSecurityException;

    Mac mac(String algorithm) throws GeneralSecurityException;

    MessageDigest digest(String algorithm) throws GeneralSecurityException;

    /**
     * Computes {@code bytes} bytes of SHAKE128 or SHAKE256 (FIPS 202, section 6.2), as used by the byte-string key
     * algorithms.
     */
    default byte[] shake(int strength, byte[] message, int bytes) throws GeneralSecurityException {
        throw new NoSuchAlgorithmException("SHAKE" + strength);
    }

    /**
     * Deterministic ECDSA (RFC 6979), for algorithm testing only.
     *
     * @param d the private scalar; never that of an application's key
     * @param hash the standard name of the hash for the message and for deriving the per-message secret
     * @return r and s
     */
    default BigInteger[] signDeterministically(String curve, BigInteger d, String hash, byte[] message)
            throws GeneralSecurityException {
        throw new NoSuchAlgorithmException("deterministic ECDSA");
    }

    /** Whether {@link #initGcm} accepts an IV of this length. */
    boolean takesGcmIv(int bytes);

    /**
     * Initialises an AES-GCM cipher of this backend. Always use this method: it rejects IV lengths that the provider
     * mishandles.
     */
    void initGcm(Cipher cipher, int mode, SecretKey key, byte[] iv, int tagBits) throws GeneralSecurityException;
}
