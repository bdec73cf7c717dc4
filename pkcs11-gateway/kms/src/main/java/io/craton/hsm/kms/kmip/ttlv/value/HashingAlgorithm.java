package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code HashingAlgorithm} that the server refers to. */
public enum HashingAlgorithm implements Enumerated {
    MD2,
    MD4,
    MD5,
    SHA_1,
    SHA_224,
    SHA_256,
    SHA_384,
    SHA_512,
    RIPEMD_160,
    TIGER,
    WHIRLPOOL,
    SHA_512_224,
    SHA_512_256,
    SHA3_224,
    SHA3_256,
    SHA3_384,
    SHA3_512
}
