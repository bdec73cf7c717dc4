package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code UsageLimitsUnit} that the server refers to. */
public enum UsageLimitsUnit implements Enumerated {
    BYTE,
    OBJECT
}
