package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code EncodingOption} that the server refers to. */
public enum EncodingOption implements Enumerated {
    NO_ENCODING,
    TTLV_ENCODING
}
