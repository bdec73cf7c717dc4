package io.craton.hsm.crypto.custody;

import io.craton.hsm.core.object.Attributes;
import java.util.Optional;

/**
 * A key that a custodian has generated or validated. The caller must close it, or take over its material.
 *
 * @param facts the public attributes in canonical form, including derived ones; for a pair, those of the public key
 * @param material empty for a public key
 */
public record CheckedKey(Attributes facts, Optional<KeyMaterial> material) implements AutoCloseable {
    @Override
    public void close() {
        material.ifPresent(KeyMaterial::close);
    }
}
