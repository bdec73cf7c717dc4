package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code LinkType} that this server uses. */
public enum LinkType implements Enumerated {
    PUBLIC_KEY_LINK,
    PRIVATE_KEY_LINK,
    DERIVATION_BASE_OBJECT_LINK,
    DERIVED_KEY_LINK,
    REPLACEMENT_OBJECT_LINK,
    REPLACED_OBJECT_LINK,
    WRAPPING_KEY_LINK
}
