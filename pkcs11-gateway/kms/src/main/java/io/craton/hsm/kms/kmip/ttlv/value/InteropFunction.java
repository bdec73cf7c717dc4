package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code InteropFunction} that the server refers to. */
public enum InteropFunction implements Enumerated {
    BEGIN,
    END,
    RESET
}
