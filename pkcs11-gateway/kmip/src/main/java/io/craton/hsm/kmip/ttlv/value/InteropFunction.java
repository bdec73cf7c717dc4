package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code InteropFunction} that this server uses. */
public enum InteropFunction implements Enumerated {
    BEGIN,
    END,
    RESET
}
