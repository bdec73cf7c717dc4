package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code KeyWrapType} that this server uses. */
public enum KeyWrapType implements Enumerated {
    NOT_WRAPPED,
    AS_REGISTERED
}
