package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code CertificateType} that the server refers to. */
public enum CertificateType implements Enumerated {
    X_509,
    PGP
}
