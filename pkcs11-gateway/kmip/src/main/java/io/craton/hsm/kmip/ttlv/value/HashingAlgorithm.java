package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code HashingAlgorithm} that this server uses. */
public enum HashingAlgorithm implements Enumerated {
    SHA_1,
    SHA_256
}
