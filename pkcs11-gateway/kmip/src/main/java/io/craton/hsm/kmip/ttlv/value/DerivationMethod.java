package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code DerivationMethod} that this server uses. */
public enum DerivationMethod implements Enumerated {
    PBKDF2,
    HASH,
    HMAC,
    ENCRYPT,
    NIST800_108_C,
    NIST800_108_F,
    NIST800_108_DPI,
    ASYMMETRIC_KEY,
    AWS_SIGNATURE_VERSION_4,
    HKDF
}
