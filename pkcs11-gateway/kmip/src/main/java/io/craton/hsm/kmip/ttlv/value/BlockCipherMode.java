package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code BlockCipherMode} that the server refers to. */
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
