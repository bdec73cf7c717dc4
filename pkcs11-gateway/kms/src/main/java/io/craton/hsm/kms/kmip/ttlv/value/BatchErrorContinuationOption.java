package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code BatchErrorContinuationOption} that the server refers to. */
public enum BatchErrorContinuationOption implements Enumerated {
    CONTINUE,
    STOP,
    UNDO
}
