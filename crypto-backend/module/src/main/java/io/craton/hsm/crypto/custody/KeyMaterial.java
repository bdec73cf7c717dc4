package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.Optional;

/**
 * The unsealed material of a key, which only a {@link KeyCustodian} can read. Everyone else can seal it, pass it to the
 * custodian and close it. It is kept in secret memory. Thread-safe; any use after {@link #close} throws {@link
 * IllegalStateException}.
 */
public final class KeyMaterial implements AutoCloseable {
    private final Secret content;

    /** Takes ownership of {@code content}. */
    KeyMaterial(Secret content) {
        this.content = content;
    }

    /** Reverses {@link #seal}. Empty if it was modified, or sealed with another key or context. The caller closes it. */
    public static Optional<KeyMaterial> unseal(SealedMaterial sealed, Sealer sealer, byte[] context) {
        return sealer.openSecret(sealed.blob(), context).map(KeyMaterial::new);
    }

    /**
     * Seals material with {@code to} instead of {@code from}. With the same sealer for both, it moves to the active key.
     * Empty if it cannot be unsealed.
     */
    public static Optional<SealedMaterial> reseal(SealedMaterial sealed, Sealer from, Sealer to, byte[] context) {
        return unseal(sealed, from, context).map(material -> {
            try (material) {
                return material.seal(to, context);
            }
        });
    }

    /** Whether material is, or may be, sealed under another key than the active one of {@code sealer}. */
    public static boolean needsResealing(SealedMaterial sealed, Sealer sealer) {
        return sealer.isFormer(sealed.blob());
    }

    /** The form for storage and for messages between nodes. */
    public SealedMaterial seal(Sealer sealer, byte[] context) {
        return new SealedMaterial(sealer.seal(content, context));
    }

    /** This object keeps ownership. */
    Secret content() {
        return content;
    }

    /** Wipes this copy. Idempotent. */
    @Override
    public void close() {
        content.close();
    }
}
