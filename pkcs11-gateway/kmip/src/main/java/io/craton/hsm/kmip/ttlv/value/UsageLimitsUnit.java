package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code UsageLimitsUnit} that this server uses. */
public enum UsageLimitsUnit implements Enumerated {
    BYTE,
    OBJECT
}
