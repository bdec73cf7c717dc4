package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code ResultStatus} that this server uses. */
public enum ResultStatus implements Enumerated {
    SUCCESS,
    OPERATION_FAILED,
    OPERATION_PENDING,
    OPERATION_UNDONE
}
