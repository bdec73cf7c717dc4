package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code DigitalSignatureAlgorithm} that this server uses. */
public enum DigitalSignatureAlgorithm implements Enumerated {
    MD2_WITH_RSA_ENCRYPTION,
    MD5_WITH_RSA_ENCRYPTION,
    SHA1_WITH_RSA_ENCRYPTION,
    SHA224_WITH_RSA_ENCRYPTION,
    SHA256_WITH_RSA_ENCRYPTION,
    SHA384_WITH_RSA_ENCRYPTION,
    SHA512_WITH_RSA_ENCRYPTION,
    RSASSA_PSS,
    DSA_WITH_SHA1,
    DSA_WITH_SHA224,
    DSA_WITH_SHA256,
    ECDSA_WITH_SHA1,
    ECDSA_WITH_SHA224,
    ECDSA_WITH_SHA256,
    ECDSA_WITH_SHA384,
    ECDSA_WITH_SHA512,
    SHA3_256_WITH_RSA_ENCRYPTION,
    SHA3_384_WITH_RSA_ENCRYPTION,
    SHA3_512_WITH_RSA_ENCRYPTION
}
