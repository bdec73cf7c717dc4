package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code ValidityIndicator} that the server refers to. */
public enum ValidityIndicator implements Enumerated {
    VALID,
    INVALID,
    UNKNOWN
}
