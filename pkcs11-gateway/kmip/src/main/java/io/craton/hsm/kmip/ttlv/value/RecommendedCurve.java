package io.craton.hsm.kmip.ttlv.value;

import io.craton.hsm.kmip.ttlv.Enumerated;

/** The values of KMIP's enumeration {@code RecommendedCurve} that this server uses. */
public enum RecommendedCurve implements Enumerated {
    P_256,
    P_384,
    P_521,
    SECP256K1,
    BRAINPOOLP256R1,
    BRAINPOOLP384R1,
    BRAINPOOLP512R1,
    CURVE25519,
    CURVE448
}
