package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.secret.SealedMaterial;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.crypto.memory.Secrets;
import io.craton.hsm.crypto.seal.KeyFingerprint;
import io.craton.hsm.crypto.seal.Sealer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The unsealed material of a key, which only a {@link KeyCustodian} can read. Everyone else can seal it, pass it to the
 * custodian and close it. It is kept in secret memory. Thread-safe; any use after {@link #close} throws {@link
 * IllegalStateException}.
 */
public abstract sealed class KeyMaterial implements AutoCloseable {

    /** The value of a key. Owns its content. */
    static final class InMemory extends KeyMaterial {
        private final Secret content;

        InMemory(Secret content) {
            this.content = content;
        }
    }

    /** A key in a device. */
    static final class Referenced extends KeyMaterial {
        private final DeviceEntry entry;

        Referenced(DeviceEntry entry) {
            this.entry = entry;
        }
    }

    /** A key that a device has yet to make. */
    static final class Planned extends KeyMaterial {
        final KeyRecipe recipe;

        Planned(KeyRecipe recipe) {
            this.recipe = recipe;
        }
    }

    private KeyMaterial() {}

    /** Reverses {@link #seal}. Empty if it was modified, or sealed with another key or context. The caller closes it. */
    public static Optional<KeyMaterial> unseal(SealedMaterial sealed, Sealer sealer, byte[] context) {
        DeviceEntry entry = sealed.entry().orElse(null);
        return entry == null
                ? sealer.openSecret(sealed.blob(), context).map(InMemory::new)
                : sealer.open(sealed.blob(), ofEntry(entry, context)).map(_ -> new Referenced(entry));
    }

    /** A reference is only authenticated, as part of the context, so that no value that a caller chooses is ever taken for one. */
    private static byte[] ofEntry(DeviceEntry entry, byte[] context) {
        byte[] prefix = ("key in a device " + entry.label() + " "
                        + entry.description().toHex() + " ")
                .getBytes(StandardCharsets.UTF_8);
        return Secrets.concatenation(prefix, context);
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
        return new SealedMaterial(
                this instanceof Referenced it
                        ? sealer.seal(new byte[1], ofEntry(it.entry, context))
                        : sealer.seal(content(), context),
                entry());
    }

    /** The {@link KeyFingerprint} of a secret key. Empty for a key in a device, and for a value that could be guessed. */
    public Optional<Octets> fingerprint() {
        return this instanceof InMemory it && it.content.length() >= KeyFingerprint.BYTES
                ? Optional.of(KeyFingerprint.of(it.content))
                : Optional.empty();
    }

    /** Empty unless the key is in a device. */
    public Optional<DeviceEntry> entry() {
        return this instanceof Referenced it ? Optional.of(it.entry) : Optional.empty();
    }

    /** This object keeps ownership. */
    Secret content() {
        if (!(this instanceof InMemory it)) {
            throw new IllegalStateException("the key is in a device");
        }
        return it.content;
    }

    /** Wipes this copy. Idempotent. */
    @Override
    public void close() {
        if (this instanceof InMemory it) {
            it.content.close();
        }
    }
}
