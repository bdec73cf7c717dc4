package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code SecretDataType} that the server refers to. */
public enum SecretDataType implements Enumerated {
    PASSWORD,
    SEED
}
