package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code SecretDataType} that this server uses. */
public enum SecretDataType implements Enumerated {
    PASSWORD,
    SEED
}
