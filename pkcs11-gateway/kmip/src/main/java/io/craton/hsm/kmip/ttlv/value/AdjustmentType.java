package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code AdjustmentType} that the server refers to. */
public enum AdjustmentType implements Enumerated {
    INCREMENT,
    DECREMENT,
    NEGATE
}
