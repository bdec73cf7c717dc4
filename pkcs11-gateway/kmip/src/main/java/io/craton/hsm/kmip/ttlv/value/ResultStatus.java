package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code ResultStatus} that the server refers to. */
public enum ResultStatus implements Enumerated {
    SUCCESS,
    OPERATION_FAILED,
    OPERATION_PENDING,
    OPERATION_UNDONE
}
