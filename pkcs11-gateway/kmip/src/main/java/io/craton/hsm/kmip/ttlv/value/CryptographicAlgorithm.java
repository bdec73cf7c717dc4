package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code CryptographicAlgorithm} that this server uses. */
public enum CryptographicAlgorithm implements Enumerated {
    DES,
    DES3,
    AES,
    RSA,
    DSA,
    ECDSA,
    HMAC_SHA1,
    HMAC_SHA224,
    HMAC_SHA256,
    HMAC_SHA384,
    HMAC_SHA512,
    DH,
    ECDH,
    SKIPJACK,
    EC,
    CHACHA20,
    CHACHA20_POLY1305,
    HMAC_SHA3_224,
    HMAC_SHA3_256,
    HMAC_SHA3_384,
    HMAC_SHA3_512,
    SEED,
    ED25519,
    ED448
}
