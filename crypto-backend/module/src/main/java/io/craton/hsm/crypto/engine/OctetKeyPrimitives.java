package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.ParameterSet;
import io.craton.hsm.crypto.backend.OctetKey;
import io.craton.hsm.crypto.stateful.StatefulPrivateKey;
import java.security.InvalidKeyException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The primitives of byte-string keys (ML-KEM, ML-DSA, X25519 and others), for self-tests and ACVP. The caller supplies
 * the random bytes; null selects a deterministic signature. No method reveals a private key.
 */
public final class OctetKeyPrimitives {
    private static final int REPRESENTATIVE_BYTES = 64;

    private OctetKeyPrimitives() {}

    /** The public half of a private key. */
    public static byte[] publicValue(UsableKey key) {
        return ((OctetKey.Private) key.key()).publicValue();
    }

    /** Whether a stateful private key belongs to the public key in its attributes. */
    public static boolean matchesPublicKey(UsableKey key) {
        try {
            return ((StatefulPrivateKey) key.key()).matchesPublicKey();
        } catch (InvalidKeyException e) {
            return false;
        }
    }

    public static Optional<byte[]> agree(UsableKey key, byte[] peer) {
        return ((OctetKey.Agreeing) key.key()).agree(peer);
    }

    /** Refuses with ARGUMENTS_BAD if {@code random} has the wrong length. */
    public static Outcome<OctetKey.Encapsulated> encapsulate(UsableKey key, byte[] random) {
        OctetKey.Encapsulating receiver = (OctetKey.Encapsulating) key.key();
        return random.length == receiver.randomBytes()
                ? Outcome.done(receiver.encapsulate(random))
                : Outcome.refused(Fault.ARGUMENTS_BAD);
    }

    /** Signs a message or, if {@code hash} is set, a digest. */
    public static Outcome<byte[]> sign(
            UsableKey key, @Nullable Hash hash, Octets context, byte[] data, byte @Nullable [] random) {
        MechanismParameters parameters =
                new MechanismParameters.SigningContext(MechanismParameters.Hedge.REQUIRED, context);
        return new ContextSignature.Signer(key, Optional.ofNullable(hash))
                .sign(parameters, data, 0, data.length, random);
    }

    public static byte[] signInner(UsableKey key, byte[] encoded, byte @Nullable [] random) {
        return ((OctetKey.Signing) key.key()).sign(encoded, random);
    }

    public static boolean verifyInner(UsableKey key, byte[] encoded, byte[] signature) {
        OctetKey.Verifying verifier = (OctetKey.Verifying) key.key();
        return signature.length == ParameterSet.valueOf(verifier.getAlgorithm()).outputBytes()
                && verifier.verify(encoded, signature);
    }

    public static Outcome<byte[]> signRepresentative(UsableKey key, byte[] mu, byte @Nullable [] random) {
        return mu.length == REPRESENTATIVE_BYTES && key.key() instanceof OctetKey.RepresentativeSigning signer
                ? Outcome.done(signer.signRepresentative(mu, random))
                : Outcome.refused(Fault.ARGUMENTS_BAD);
    }

    public static boolean verifyRepresentative(UsableKey key, byte[] mu, byte[] signature) {
        return mu.length == REPRESENTATIVE_BYTES
                && key.key() instanceof OctetKey.RepresentativeVerifying verifier
                && signature.length
                        == ParameterSet.valueOf(verifier.getAlgorithm()).outputBytes()
                && verifier.verifyRepresentative(mu, signature);
    }
}
