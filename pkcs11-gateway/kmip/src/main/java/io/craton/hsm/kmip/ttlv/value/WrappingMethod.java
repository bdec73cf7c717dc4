package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code WrappingMethod} that this server uses. */
public enum WrappingMethod implements Enumerated {
    ENCRYPT,
    MAC_SIGN,
    ENCRYPT_THEN_MAC_SIGN,
    MAC_SIGN_THEN_ENCRYPT,
    TR_31
}
