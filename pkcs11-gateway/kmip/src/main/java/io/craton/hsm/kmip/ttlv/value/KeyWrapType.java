package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code KeyWrapType} that the server refers to. */
public enum KeyWrapType implements Enumerated {
    NOT_WRAPPED,
    AS_REGISTERED
}
