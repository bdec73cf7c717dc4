package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code RNGAlgorithm} that this server uses. */
public enum RngAlgorithm implements Enumerated {
    UNSPECIFIED,
    FIPS186_2,
    DRBG,
    NRBG,
    ANSI_X931,
    ANSI_X962
}
