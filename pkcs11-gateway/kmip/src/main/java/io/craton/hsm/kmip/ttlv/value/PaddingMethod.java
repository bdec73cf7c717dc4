package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code PaddingMethod} that this server uses. */
public enum PaddingMethod implements Enumerated {
    NONE,
    OAEP,
    PKCS5,
    SSL3,
    ZEROS,
    ANSI_X923,
    ISO_10126,
    PKCS1v15,
    X931,
    PSS
}
