package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of {@code RNGAlgorithm} that the server refers to. */
public enum RngAlgorithm implements Enumerated {
    UNSPECIFIED,
    FIPS186_2,
    DRBG,
    NRBG,
    ANSI_X931,
    ANSI_X962
}
