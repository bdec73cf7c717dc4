package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code BatchErrorContinuationOption} that this server uses. */
public enum BatchErrorContinuationOption implements Enumerated {
    CONTINUE,
    STOP,
    UNDO
}
