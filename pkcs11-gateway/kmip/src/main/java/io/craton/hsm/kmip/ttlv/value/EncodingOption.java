package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code EncodingOption} that this server uses. */
public enum EncodingOption implements Enumerated {
    NO_ENCODING,
    TTLV_ENCODING
}
