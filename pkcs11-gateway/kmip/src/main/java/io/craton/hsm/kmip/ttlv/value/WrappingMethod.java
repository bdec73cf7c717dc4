package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code WrappingMethod} that the server refers to. */
public enum WrappingMethod implements Enumerated {
    ENCRYPT,
    MAC_SIGN,
    ENCRYPT_THEN_MAC_SIGN,
    MAC_SIGN_THEN_ENCRYPT,
    TR_31
}
