package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code HashingAlgorithm} that the server refers to. */
public enum HashingAlgorithm implements Enumerated {
    SHA_1,
    SHA_256
}
