package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code AdjustmentType} that this server uses. */
public enum AdjustmentType implements Enumerated {
    INCREMENT,
    DECREMENT,
    NEGATE
}
