package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code QueryFunction} that this server uses. */
public enum QueryFunction implements Enumerated {
    QUERY_OPERATIONS,
    QUERY_OBJECTS,
    QUERY_SERVER_INFORMATION,
    QUERY_RNGS,
    QUERY_CAPABILITIES
}
