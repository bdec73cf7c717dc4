package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code ObjectType} that this server uses. */
public enum ObjectType implements Enumerated {
    CERTIFICATE,
    SYMMETRIC_KEY,
    PUBLIC_KEY,
    PRIVATE_KEY,
    SPLIT_KEY,
    TEMPLATE,
    SECRET_DATA,
    OPAQUE_DATA,
    PGP_KEY,
    CERTIFICATE_REQUEST
}
