package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code BatchErrorContinuationOption} that the server refers to. */
public enum BatchErrorContinuationOption implements Enumerated {
    CONTINUE,
    STOP,
    UNDO
}
