package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code BlockCipherMode} that this server uses. */
public enum BlockCipherMode implements Enumerated {
    CBC,
    ECB,
    CTR,
    CMAC,
    CCM,
    GCM,
    XTS,
    AES_KEY_WRAP_PADDING,
    NIST_KEY_WRAP,
    AEAD
}
