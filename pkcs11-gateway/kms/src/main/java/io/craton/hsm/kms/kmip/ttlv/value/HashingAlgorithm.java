package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code HashingAlgorithm} that the server refers to. */
public enum HashingAlgorithm implements Enumerated {
    SHA_1,
    SHA_256
}
