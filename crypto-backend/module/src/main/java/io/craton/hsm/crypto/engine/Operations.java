package io.craton.hsm.crypto.engine;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.mechanism.Hash;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.backend.OctetKey;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.MessageDigest;
import java.security.ProviderException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operations on loaded keys, and digests. Thread-safe; the single-part ones take no lock. */
public final class Operations {
    /**
     * The buffer limit of an operation. Authenticated decryption, for example, buffers its input until the tag is
     * verified.
     */
    public static final int MAX_BUFFERED_BYTES = 64 * 1024 * 1024;

    private final Backends backends;
    private final Admission admission;
    private final int maxBufferedBytes;
    private final ThreadLocal<Map<Hash, MessageDigest>> digests =
            ThreadLocal.withInitial(() -> new EnumMap<>(Hash.class));

    public Operations(Backends backends, MechanismPolicy policy, int maxBufferedBytes) {
        this.backends = backends;
        this.admission = new Admission(policy);
        this.maxBufferedBytes = maxBufferedBytes;
    }

    private interface Use<T, E extends Engine> {
        Outcome<T> of(E engine) throws GeneralSecurityException;
    }

    public Outcome<byte[]> sign(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] data, int offset, int length) {
        return sign(Operation.SIGN, key, mechanism, parameters, data, offset, length);
    }

    /** Signs, with or without message recovery. */
    public Outcome<byte[]> sign(
            Operation operation,
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] data,
            int offset,
            int length) {
        Objects.checkFromIndexSize(offset, length, data.length);
        return use(
                Engine.Signing.class,
                key,
                mechanism,
                operation,
                parameters,
                engine -> admission.takesInput(mechanism, parameters, data, offset, length)
                        ? engine.sign(parameters, data, offset, length)
                        : Outcome.refused(Fault.DATA_INVALID));
    }

    public Outcome<byte[]> recover(
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] signature,
            int offset,
            int length) {
        Objects.checkFromIndexSize(offset, length, signature.length);
        return use(
                Engine.Recovering.class,
                key,
                mechanism,
                Operation.VERIFY_RECOVER,
                parameters,
                engine -> engine.recover(signature, offset, length));
    }

    public Outcome<Outcome.Unit> verify(
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] data,
            int offset,
            int length,
            byte[] signature) {
        Objects.checkFromIndexSize(offset, length, data.length);
        return use(
                Engine.Verifying.class,
                key,
                mechanism,
                Operation.VERIFY,
                parameters,
                engine -> admission.takesInput(mechanism, parameters, data, offset, length)
                        ? engine.verify(parameters, data, offset, length, signature)
                        : Outcome.refused(Fault.DATA_INVALID));
    }

    /** Encrypts or decrypts. */
    public Outcome<byte[]> cipher(
            Operation operation,
            UsableKey key,
            Mechanism mechanism,
            MechanismParameters parameters,
            byte[] data,
            int offset,
            int length) {
        Objects.checkFromIndexSize(offset, length, data.length);
        return use(
                Engine.Ciphering.class,
                key,
                mechanism,
                operation,
                parameters,
                engine -> engine.run(parameters, data, offset, length));
    }

    /**
     * Derives the value of a secret key, which the caller must wipe. {@code others} holds the values of the keys that
     * the parameters refer to.
     */
    public Outcome<byte[]> derive(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, List<Secret> others, int bytes) {
        return use(
                Engine.Deriving.class,
                key,
                mechanism,
                Operation.DERIVE,
                parameters,
                engine -> engine instanceof Engine.Combining combining
                        ? combining.derive(parameters, others, bytes)
                        : engine.derive(parameters, bytes));
    }

    /**
     * Encapsulates a secret of length {@code bytes} (0 for the mechanism's own length). The caller must wipe the
     * secret.
     */
    public Outcome<OctetKey.Encapsulated> encapsulate(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, int bytes) {
        return use(
                Engine.Encapsulating.class,
                key,
                mechanism,
                Operation.ENCAPSULATE,
                parameters,
                engine -> engine.encapsulate(parameters, bytes));
    }

    /** Recovers an encapsulated secret, which the caller must wipe. */
    public Outcome<byte[]> decapsulate(
            UsableKey key, Mechanism mechanism, MechanismParameters parameters, byte[] ciphertext, int bytes) {
        return use(
                Engine.Decapsulating.class,
                key,
                mechanism,
                Operation.DECAPSULATE,
                parameters,
                engine -> engine.decapsulate(parameters, ciphertext, bytes));
    }

    private <T, E extends Engine> Outcome<T> use(
            Class<E> kind,
            UsableKey key,
            Mechanism mechanism,
            Operation operation,
            MechanismParameters parameters,
            Use<T, E> use) {
        Fault refusal = refusal(key, mechanism, operation, parameters);
        if (refusal != null) {
            return Outcome.refused(refusal);
        }
        try {
            IdleEngines.Entry taken = IdleEngines.take(backends, key, mechanism, operation);
            Outcome<T> outcome = use.of(kind.cast(taken.engine()));
            // Not after an exception, which leaves the engine in an unknown state.
            IdleEngines.put(taken);
            // Discard a result that was computed while the key was closing: no signature is returned after close.
            return key.isClosed() ? Outcome.refused(Fault.KEY_HANDLE_INVALID) : outcome;
        } catch (GeneralSecurityException | RuntimeException | AssertionError e) {
            return Failures.refusal(mechanism, key, e);
        }
    }

    /** Null if the policy allows the operation, and the key and the parameters suit it. */
    public @Nullable Fault refusal(
            UsableKey key, Mechanism mechanism, Operation operation, MechanismParameters parameters) {
        return backends.have(mechanism)
                ? admission.refusal(key, mechanism, operation, parameters)
                : Fault.MECHANISM_INVALID;
    }

    public Outcome<byte[]> digest(Mechanism mechanism, byte[] data, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, data.length);
        if (!admission.serves(mechanism, Operation.DIGEST) || !backends.have(mechanism)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        try {
            Hash hash = mechanism.hash().orElseThrow();
            Map<Hash, MessageDigest> cached = digests.get();
            MessageDigest digest = cached.get(hash);
            if (digest == null) {
                digest = backends.digest(hash);
                cached.put(hash, digest);
            }
            digest.update(data, offset, length);
            return Outcome.done(digest.digest());
        } catch (GeneralSecurityException | ProviderException | InvalidParameterException | AssertionError e) {
            // The digest may still hold part of this input.
            digests.remove();
            return Failures.refusal(mechanism, null, e);
        }
    }

    public Outcome<PartialOperation> begin(
            Operation operation, Mechanism mechanism, MechanismParameters parameters, @Nullable UsableKey key) {
        if (!admission.serves(mechanism, operation) || !backends.have(mechanism)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        if (!mechanism.isMultiPart() || parameters instanceof MechanismParameters.GcmNewIv) {
            return Outcome.refused(Fault.FUNCTION_NOT_SUPPORTED);
        }
        try {
            if (operation == Operation.DIGEST) {
                MessageDigest digest = backends.digest(mechanism.hash().orElseThrow());
                return Outcome.done(new GuardedOperation(mechanism, null, new MultiPartEngine.Digesting(digest)));
            }
            Objects.requireNonNull(key, "this operation needs a key");
            Fault refusal = admission.refusal(key, mechanism, operation, parameters);
            return refusal == null
                    ? Outcome.done(new GuardedOperation(mechanism, key, stream(operation, mechanism, parameters, key)))
                    : Outcome.refused(refusal);
        } catch (GeneralSecurityException | ProviderException | InvalidParameterException | AssertionError e) {
            return Failures.refusal(mechanism, key, e);
        }
    }

    /** See {@link TwoPassGcm}. A key in a device cannot do this, and encrypts nothing that would need it. */
    public Outcome<PartialOperation> beginTwoPasses(
            Mechanism mechanism, MechanismParameters parameters, UsableKey key, long passBytes) {
        Fault refusal = mechanism == Mechanism.AES_GCM
                ? refusal(key, mechanism, Operation.DECRYPT, parameters)
                : Fault.MECHANISM_INVALID;
        if (refusal != null) {
            return Outcome.refused(refusal);
        }
        if (!(parameters instanceof MechanismParameters.Gcm gcm)) {
            return Outcome.refused(Fault.MECHANISM_PARAM_INVALID);
        }
        if (key.isExternal() || passBytes < gcm.tagBits() / Byte.SIZE) {
            return Outcome.refused(Fault.ENCRYPTED_DATA_LEN_RANGE);
        }
        try {
            return Outcome.done(new GuardedOperation(mechanism, key, new TwoPassGcm(key, gcm, passBytes)));
        } catch (GeneralSecurityException | ProviderException | InvalidParameterException | AssertionError e) {
            return Failures.refusal(mechanism, key, e);
        }
    }

    private MultiPartEngine stream(
            Operation operation, Mechanism mechanism, MechanismParameters parameters, UsableKey key)
            throws GeneralSecurityException {
        Engine engine = Engine.create(backends, key, mechanism, operation);
        return switch (engine) {
            case Engine.MultiPartSigning signing -> {
                signing.start(parameters);
                yield new MultiPartEngine.Signing(signing);
            }
            case Engine.MultiPartVerifying verifying -> {
                verifying.start(parameters);
                yield new MultiPartEngine.Verifying(verifying);
            }
            case Engine.Streaming flowing -> new MultiPartEngine.Streaming(flowing, parameters);
            case Engine.Ciphering _, Engine.Signing _, Engine.Verifying _ ->
                new MultiPartEngine.Buffering(
                        engine, parameters, key.isExternal() ? ExternalKey.MAX_INPUT_BYTES : maxBufferedBytes);
            case Engine.Recovering _, Engine.Deriving _, Engine.Encapsulating _, Engine.Decapsulating _ ->
                throw new IllegalStateException(mechanism + " is listed as multi-part, but its engine is single-part");
        };
    }
}
