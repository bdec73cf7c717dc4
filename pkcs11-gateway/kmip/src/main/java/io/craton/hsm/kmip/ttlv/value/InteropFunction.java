package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code InteropFunction} that the server refers to. */
public enum InteropFunction implements Enumerated {
    BEGIN,
    END,
    RESET
}
