package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code UsageLimitsUnit} that the server refers to. */
public enum UsageLimitsUnit implements Enumerated {
    BYTE,
    OBJECT
}
