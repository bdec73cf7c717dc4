package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code ResultStatus} that the server refers to. */
public enum ResultStatus implements Enumerated {
    SUCCESS,
    OPERATION_FAILED,
    OPERATION_PENDING,
    OPERATION_UNDONE
}
