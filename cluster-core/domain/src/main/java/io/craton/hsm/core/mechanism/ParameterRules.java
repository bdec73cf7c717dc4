package io.craton.hsm.core.mechanism;

import io.craton.hsm.core.Octets;

/** Checks the format and the limits of mechanism parameters. */
final class ParameterRules {
    private static final int GMAC_IV_BYTES = 12;

    /** RFC 8439, section 2.8. PKCS#11 also has variants with 8 and 24 bytes. */
    private static final int CHACHA20_NONCE_BYTES = 12;

    /** SP 800-38F, section 6.3, allows no other value. */
    private static final Octets KWP_ICV = Octets.ofHex("a65959a6");

    /** PKCS#11 3.2, section 6.13.3, allows 1 to 256 bytes; 12 are recommended. */
    private static final int MAX_GCM_IV_BYTES = 256;

    /** Additional data is kept for the whole operation, so it is limited to the size of an attribute. */
    private static final int MAX_AAD_BYTES = 64 * 1024;

    /** SP 800-38D, section 5.2.1.2; the two short tags it allows for special uses are not offered. */
    private static final int MIN_GCM_TAG_BITS = 96;

    private static final int MAX_GCM_TAG_BITS = 128;

    /** SP 800-38C, appendix A.1: 7 to 13 bytes of nonce, which leave 8 to 2 for the length. */
    private static final int MIN_CCM_NONCE_BYTES = 7;

    private static final int MAX_CCM_NONCE_BYTES = 13;

    /** No supported RSA key has room for a longer salt. */
    private static final int MAX_SALT_BYTES = KeySizes.RSA.max() / Byte.SIZE;

    /** An uncompressed P-521 point in an OCTET STRING, with some margin. */
    private static final int MAX_POINT_BYTES = 144;

    /** RFC 8032, section 2; FIPS 204, section 5.2; FIPS 205, section 10.2: the length is one byte. */
    private static final int MAX_CONTEXT_BYTES = 255;

    private ParameterRules() {}

    static boolean fit(Mechanism mechanism, MechanismParameters parameters) {
        return switch (mechanism.parameters()) {
            case NONE -> isNone(parameters);
            case IV_16 -> isIv(parameters, Mechanism.AES_BLOCK_BYTES);
            case IV_12 -> isIv(parameters, GMAC_IV_BYTES);
            case ICV_8 -> isNone(parameters) || isIv(parameters, 8);
            case ICV_4 ->
                isNone(parameters) || parameters instanceof MechanismParameters.Iv(Octets iv) && iv.equals(KWP_ICV);
            case COUNTER -> parameters instanceof MechanismParameters.Counter counter && isCounter(counter);
            case GCM ->
                parameters instanceof MechanismParameters.GcmNewIv(Octets aad, int tagBits)
                        ? isGcm(aad, tagBits)
                        : parameters instanceof MechanismParameters.Gcm gcm && isGcm(gcm);
            case CCM -> parameters instanceof MechanismParameters.Ccm ccm && isCcm(ccm);
            case POLY1305 ->
                parameters instanceof MechanismParameters.GcmNewIv(Octets aad, int tagBits)
                        ? isGcm(aad, tagBits) && tagBits == MAX_GCM_TAG_BITS
                        : parameters instanceof MechanismParameters.Gcm gcm
                                && isGcm(gcm)
                                && gcm.iv().length() == CHACHA20_NONCE_BYTES
                                && gcm.tagBits() == MAX_GCM_TAG_BITS;
            case MAC_LENGTH ->
                parameters instanceof MechanismParameters.MacLength(int bytes)
                        && bytes >= 1
                        && bytes <= mechanism.macBytes();
            case PSS -> parameters instanceof MechanismParameters.Pss pss && isPss(mechanism, pss);
            case OAEP ->
                parameters instanceof MechanismParameters.Oaep(Hash _, Hash _, Octets label)
                        && label.length() <= MAX_AAD_BYTES;
            case ECDH ->
                parameters instanceof MechanismParameters.Ecdh(Hash kdf, boolean _, Octets shared, Octets peer)
                        && (kdf != null ? shared.length() <= MAX_AAD_BYTES : shared.isEmpty())
                        && peer.length() <= MAX_POINT_BYTES;
            case HKDF ->
                parameters instanceof MechanismParameters.Hkdf hkdf
                        && (hkdf.extracts() || hkdf.expands() && hkdf.salt().isEmpty() && hkdf.saltKey() == null)
                        && (hkdf.expands() || hkdf.info().isEmpty())
                        && hkdf.salt().length() <= MAX_AAD_BYTES
                        && hkdf.info().length() <= MAX_AAD_BYTES;
            case EDDSA ->
                isNone(parameters)
                        || parameters instanceof MechanismParameters.Eddsa(boolean _, Octets context)
                                && context.length() <= MAX_CONTEXT_BYTES;
            case SIGNING_CONTEXT ->
                isNone(parameters)
                        || parameters instanceof MechanismParameters.SigningContext(var _, Octets context)
                                && context.length() <= MAX_CONTEXT_BYTES;
            case DIGEST_CONTEXT ->
                parameters instanceof MechanismParameters.DigestContext(var _, Octets context, Hash hash)
                        && hash != Hash.SHA_1
                        && context.length() <= MAX_CONTEXT_BYTES;
            case RSA_AES, DATA, BLOCKS, IV_AND_BLOCKS, OTHER_KEY, FIRST_BIT, COUNTER_KDF, PASSWORD ->
                DerivationParameterRules.fit(mechanism.parameters(), parameters);
            case TLS_MASTER, TLS_EXTENDED_MASTER, TLS_KEYS, TLS_EXPORT, TLS_FINISHED ->
                TlsParameterRules.fit(mechanism.parameters(), parameters);
        };
    }

    private static boolean isNone(MechanismParameters parameters) {
        return parameters instanceof MechanismParameters.None;
    }

    private static boolean isIv(MechanismParameters parameters, int bytes) {
        return parameters instanceof MechanismParameters.Iv(Octets iv) && iv.length() == bytes;
    }

    private static boolean isCounter(MechanismParameters.Counter counter) {
        return counter.block().length() == Mechanism.AES_BLOCK_BYTES
                && counter.counterBits() >= 1
                && counter.counterBits() <= Mechanism.AES_BLOCK_BYTES * Byte.SIZE;
    }

    private static boolean isGcm(MechanismParameters.Gcm gcm) {
        return !gcm.iv().isEmpty() && gcm.iv().length() <= MAX_GCM_IV_BYTES && isGcm(gcm.aad(), gcm.tagBits());
    }

    private static boolean isGcm(Octets aad, int tagBits) {
        return aad.length() <= MAX_AAD_BYTES
                && tagBits >= MIN_GCM_TAG_BITS
                && tagBits <= MAX_GCM_TAG_BITS
                && tagBits % Byte.SIZE == 0;
    }

    private static boolean isCcm(MechanismParameters.Ccm ccm) {
        int nonce = ccm.nonce().length();
        return nonce >= MIN_CCM_NONCE_BYTES
                && nonce <= MAX_CCM_NONCE_BYTES
                && ccm.dataBytes() >= 0
                && (nonce < MAX_CCM_NONCE_BYTES || ccm.dataBytes() < 1 << 16)
                && ccm.aad().length() <= MAX_AAD_BYTES
                && ccm.tagBytes() >= 4
                && ccm.tagBytes() <= Mechanism.AES_BLOCK_BYTES
                && ccm.tagBytes() % 2 == 0;
    }

    /** If the mechanism has its own hash, the parameters must name the same one. */
    private static boolean isPss(Mechanism mechanism, MechanismParameters.Pss pss) {
        return mechanism.hash().map(hash -> hash == pss.hash()).orElse(true)
                && pss.saltBytes() >= 0
                && pss.saltBytes() <= MAX_SALT_BYTES;
    }
}
