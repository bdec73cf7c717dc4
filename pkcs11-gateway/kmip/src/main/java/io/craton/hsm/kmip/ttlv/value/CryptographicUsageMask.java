package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.MaskBit;

/** The bits of KMIP's mask {@code CryptographicUsageMask} that this server uses. */
public enum CryptographicUsageMask implements MaskBit {
    SIGN,
    VERIFY,
    ENCRYPT,
    DECRYPT,
    WRAP_KEY,
    UNWRAP_KEY,
    EXPORT,
    MAC_GENERATE,
    MAC_VERIFY,
    DERIVE_KEY,
    CONTENT_COMMITMENT,
    KEY_AGREEMENT,
    CERTIFICATE_SIGN,
    CRL_SIGN,
    GENERATE_CRYPTOGRAM,
    VALIDATE_CRYPTOGRAM,
    TRANSLATE_ENCRYPT,
    TRANSLATE_DECRYPT,
    TRANSLATE_WRAP,
    TRANSLATE_UNWRAP,
    AUTHENTICATE,
    UNRESTRICTED,
    FPE_ENCRYPT,
    FPE_DECRYPT
}
