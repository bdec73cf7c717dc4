package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code AdjustmentType} that the server refers to. */
public enum AdjustmentType implements Enumerated {
    INCREMENT,
    DECREMENT,
    NEGATE
}
