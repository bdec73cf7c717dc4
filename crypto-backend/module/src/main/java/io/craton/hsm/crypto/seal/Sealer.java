package io.craton.hsm.crypto.seal;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.SecretMemory;
import java.util.Optional;

/** Seals with AES-256-GCM for one purpose. Thread-safe. */
public interface Sealer {
    /** Seals {@code plain}. The blob can be opened only with the same context. */
    Octets seal(byte[] plain, byte[] context);

    /** The plaintext, or empty if the blob is malformed, was modified, or has a different key, purpose or context. */
    Optional<byte[]> open(Octets blob, byte[] context);

    /** Seals a secret. */
    default Octets seal(Secret plain, byte[] context) {
        return plain.withBytes(bytes -> seal(bytes, context));
    }

    /**
     * Whether a blob is, or may be, sealed under a key other than the active one. False if it is not a blob for this
     * purpose.
     */
    boolean isFormer(Octets blob);

    /** Seals the plaintext of a blob again under the active key. Returns empty if the blob cannot be opened. */
    default Optional<Octets> reseal(Octets blob, byte[] context) {
        return openSecret(blob, context).map(plain -> {
            try (plain) {
                return seal(plain, context);
            }
        });
    }

    /** As {@link #open}, with the plaintext as a secret, which the caller closes. */
    default Optional<Secret> openSecret(Octets blob, byte[] context) {
        return open(blob, context).map(SecretMemory.ofProcess()::take);
    }
}
