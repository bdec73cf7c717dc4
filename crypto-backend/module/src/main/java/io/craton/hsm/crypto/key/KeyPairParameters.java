package io.craton.hsm.crypto.key;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.stateful.StatefulScheme;

/** The parameters for generating a key pair. */
public sealed interface KeyPairParameters {
    /** {@code publicExponent} is unsigned, big-endian. */
    record Rsa(int modulusBits, Octets publicExponent) implements KeyPairParameters {}

    /** {@code ecParams} is the DER of the curve's object identifier, as CKA_EC_PARAMS. */
    record Ec(Octets ecParams) implements KeyPairParameters {}

    /** A pair of byte-string keys. */
    record Octet(ParameterSet set) implements KeyPairParameters {}

    /** An HSS, XMSS or XMSS^MT pair. */
    record Stateful(StatefulScheme scheme) implements KeyPairParameters {}
}
