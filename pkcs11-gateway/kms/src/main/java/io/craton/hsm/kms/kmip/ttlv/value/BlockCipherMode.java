package io.craton.hsm.kms.kmip.ttlv.value;

import io.craton.hsm.kms.kmip.ttlv.Enumerated;

/** The values of {@code BlockCipherMode} that the server refers to. */
public enum BlockCipherMode implements Enumerated {
    CBC,
    ECB,
    PCBC,
    CFB,
    OFB,
    CTR,
    CMAC,
    CCM,
    GCM,
    CBC_MAC,
    XTS,
    AES_KEY_WRAP_PADDING,
    NIST_KEY_WRAP,
    X9_102_AESKW,
    X9_102_TDKW,
    X9_102_AKW1,
    X9_102_AKW2,
    AEAD
}
