package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code QueryFunction} that the server refers to. */
public enum QueryFunction implements Enumerated {
    QUERY_OPERATIONS,
    QUERY_OBJECTS,
    QUERY_SERVER_INFORMATION,
    QUERY_RNGS,
    QUERY_CAPABILITIES
}
