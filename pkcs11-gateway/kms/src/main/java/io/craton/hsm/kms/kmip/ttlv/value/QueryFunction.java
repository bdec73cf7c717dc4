package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code QueryFunction} that the server refers to. */
public enum QueryFunction implements Enumerated {
    QUERY_OPERATIONS,
    QUERY_OBJECTS,
    QUERY_SERVER_INFORMATION,
    QUERY_APPLICATION_NAMESPACES,
    QUERY_EXTENSION_LIST,
    QUERY_EXTENSION_MAP,
    QUERY_ATTESTATION_TYPES,
    QUERY_RNGS,
    QUERY_VALIDATIONS,
    QUERY_PROFILES,
    QUERY_CAPABILITIES,
    QUERY_CLIENT_REGISTRATION_METHODS,
    QUERY_DEFAULTS_INFORMATION,
    QUERY_STORAGE_PROTECTION_MASKS
}
