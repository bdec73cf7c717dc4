package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code NameType} that this server uses. */
public enum NameType implements Enumerated {
    UNINTERPRETED_TEXT_STRING,
    URI
}
