package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code KeyFormatType} that this server uses. */
public enum KeyFormatType implements Enumerated {
    RAW,
    OPAQUE,
    PKCS_1,
    PKCS_8,
    X_509,
    EC_PRIVATE_KEY,
    TRANSPARENT_SYMMETRIC_KEY,
    TRANSPARENT_RSA_PRIVATE_KEY,
    TRANSPARENT_RSA_PUBLIC_KEY,
    TRANSPARENT_ECDSA_PRIVATE_KEY,
    TRANSPARENT_ECDSA_PUBLIC_KEY,
    TRANSPARENT_ECDH_PRIVATE_KEY,
    TRANSPARENT_ECDH_PUBLIC_KEY,
    TRANSPARENT_EC_PRIVATE_KEY,
    TRANSPARENT_EC_PUBLIC_KEY
}
