package io.craton.hsm.gateway.request;

import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.gateway.wire.Ckh;
import io.craton.hsm.gateway.wire.MalformedFrameException;
import io.craton.hsm.gateway.wire.Wire;
import io.craton.hsm.gateway.wire.WireReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parameters of signatures with a context (PKCS#11 3.2, sections 6.3.14 and 6.67.1). Returns null if they
 * name something unsupported.
 */
final class SignatureContexts {
    private SignatureContexts() {}

    static MechanismParameters eddsa(WireReader in) throws MalformedFrameException {
        Wire.EddsaParameters eddsa = Wire.EddsaParameters.decode(in);
        return new MechanismParameters.Eddsa(eddsa.prehash(), MechanismReader.octets(eddsa.context()));
    }

    static @Nullable MechanismParameters ofMessage(WireReader in) throws MalformedFrameException {
        Wire.SigningParameters signing = Wire.SigningParameters.decode(in);
        Hedge hedge = hedge(signing.hedge());
        return hedge == null || signing.hash() != 0
                ? null
                : new MechanismParameters.SigningContext(hedge, MechanismReader.octets(signing.context()));
    }

    static @Nullable MechanismParameters ofDigest(WireReader in) throws MalformedFrameException {
        Wire.SigningParameters signing = Wire.SigningParameters.decode(in);
        Hedge hedge = hedge(signing.hedge());
        Hash hash = HashNumbers.ofDigest(signing.hash());
        return hedge == null || hash == null
                ? null
                : new MechanismParameters.DigestContext(hedge, MechanismReader.octets(signing.context()), hash);
    }

    private static @Nullable Hedge hedge(long number) {
        if (number == Ckh.HEDGE_PREFERRED) {
            return Hedge.PREFERRED;
        }
        if (number == Ckh.HEDGE_REQUIRED) {
            return Hedge.REQUIRED;
        }
        return number == Ckh.DETERMINISTIC_REQUIRED ? Hedge.DETERMINISTIC : null;
    }
}
