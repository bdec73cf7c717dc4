package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code ValidityIndicator} that the server refers to. */
public enum ValidityIndicator implements Enumerated {
    VALID,
    INVALID,
    UNKNOWN
}
