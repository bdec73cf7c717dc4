package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.Hedge;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.io.ByteArrayOutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The message encoding that ML-DSA and SLH-DSA share around their internal signature (FIPS 204, algorithms 2 to 5; FIPS
 * 205, algorithms 22 to 25): a domain byte that distinguishes a message from a digest, the context, and the object
 * identifier of the hash.
 */
final class ContextSignature {
    private static final int MESSAGE = 0;
    private static final int DIGEST = 1;

    private ContextSignature() {}

    /**
     * Builds the input of the internal signature. Returns DATA_LEN_RANGE if the length of a digest does not match its
     * hash.
     *
     * @param hashed the hash that the mechanism itself has applied to the input, if any
     */
    private static Outcome<byte[]> encoded(
            MechanismParameters parameters, Optional<Hash> hashed, byte[] data, int offset, int length) {
        Octets context = switch (parameters) {
            case MechanismParameters.SigningContext(Hedge _, Octets given) -> given;
            case MechanismParameters.DigestContext(Hedge _, Octets given, Hash _) -> given;
            default -> Octets.EMPTY;
        };
        Optional<Hash> hash = parameters instanceof MechanismParameters.DigestContext(Hedge _, Octets _, Hash named)
                ? Optional.of(named)
                : hashed;
        if (hash.isPresent() && hash.get().bytes() != length) {
            return Outcome.refused(Fault.DATA_LEN_RANGE);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(length + context.length() + 16);
        out.write(hash.isPresent() ? DIGEST : MESSAGE);
        out.write(context.length());
        out.writeBytes(context.toByteArray());
        hash.ifPresent(named -> out.writeBytes(Hashed.identifier(named)));
        out.write(data, offset, length);
        return Outcome.done(out.toByteArray());
    }

    private static boolean isDeterministic(MechanismParameters parameters) {
        return switch (parameters) {
            case MechanismParameters.SigningContext(Hedge hedge, Octets _) -> hedge == Hedge.DETERMINISTIC;
            case MechanismParameters.DigestContext(Hedge hedge, Octets _, Hash _) -> hedge == Hedge.DETERMINISTIC;
            default -> false;
        };
    }

    static final class Signer implements Engine.Signing {
        private final OctetKey.Signing key;
        private final Optional<Hash> hashed;

        Signer(UsableKey key, Optional<Hash> hashed) {
            this.key = (OctetKey.Signing) key.key();
            this.hashed = hashed;
        }

        @Override
        public Outcome<byte[]> sign(MechanismParameters parameters, byte[] data, int offset, int length) {
            byte[] random = null;
            if (!isDeterministic(parameters)) {
                random = new byte[key.randomBytes()];
                ModuleRandom.fill(random);
            }
            return sign(parameters, data, offset, length, random);
        }

        /** @param random null for the deterministic signature */
        Outcome<byte[]> sign(
                MechanismParameters parameters, byte[] data, int offset, int length, byte @Nullable [] random) {
            return encoded(parameters, hashed, data, offset, length).map(message -> key.sign(message, random));
        }
    }

    static final class Verifier implements Engine.Verifying {
        private final OctetKey.Verifying key;
        private final Optional<Hash> hashed;
        private final int signatureBytes;

        Verifier(UsableKey key, Optional<Hash> hashed) {
            this.key = (OctetKey.Verifying) key.key();
            this.hashed = hashed;
            this.signatureBytes = ParameterSet.valueOf(this.key.getAlgorithm()).outputBytes();
        }

        @Override
        public Outcome<Outcome.Unit> verify(
                MechanismParameters parameters, byte[] data, int offset, int length, byte[] signature) {
            if (signature.length != signatureBytes) {
                return Outcome.refused(Fault.SIGNATURE_LEN_RANGE);
            }
            return encoded(parameters, hashed, data, offset, length)
                    .flatMap(message ->
                            key.verify(message, signature) ? Outcome.OK : Outcome.refused(Fault.SIGNATURE_INVALID));
        }
    }
}
