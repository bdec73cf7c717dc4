package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code ValidityIndicator} that this server uses. */
public enum ValidityIndicator implements Enumerated {
    VALID,
    INVALID,
    UNKNOWN
}
