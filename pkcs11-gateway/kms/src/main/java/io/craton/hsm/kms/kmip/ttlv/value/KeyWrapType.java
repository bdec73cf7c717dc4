package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code KeyWrapType} that the server refers to. */
public enum KeyWrapType implements Enumerated {
    NOT_WRAPPED,
    AS_REGISTERED
}
