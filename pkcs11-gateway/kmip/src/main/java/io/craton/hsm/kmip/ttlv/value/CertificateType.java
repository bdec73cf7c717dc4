package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code CertificateType} that this server uses. */
public enum CertificateType implements Enumerated {
    X_509,
    PGP
}
