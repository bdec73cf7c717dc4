package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code NameType} that the server refers to. */
public enum NameType implements Enumerated {
    UNINTERPRETED_TEXT_STRING,
    URI
}
