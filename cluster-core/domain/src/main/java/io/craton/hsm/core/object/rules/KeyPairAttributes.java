package io.craton.hsm.core.object.rules;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.stateful.StatefulScheme;

/**
 * The attributes of both keys of a pair before it is generated. {@link ObjectRules#withFacts} adds the results of the
 * generation.
 *
 * @param wanted the parameters of the pair to generate
 */
public record KeyPairAttributes(Attributes publicKey, Attributes privateKey, Wanted wanted) {
    /** The parameters of the pair. */
    public sealed interface Wanted {
        /**
         * @param modulusBits within the catalogue's range
         * @param publicExponent odd, big-endian, without leading zeros
         */
        record Rsa(int modulusBits, Octets publicExponent) implements Wanted {}

        /** @param ecParams the DER-encoded identifier of a {@link io.craton.hsm.core.mechanism.NamedCurve} */
        record Ec(Octets ecParams) implements Wanted {}

        record Octet(ParameterSet set) implements Wanted {}

        record Stateful(StatefulScheme scheme) implements Wanted {}
    }
}
