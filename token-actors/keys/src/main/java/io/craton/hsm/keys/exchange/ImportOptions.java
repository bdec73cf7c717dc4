package io.craton.hsm.keys.exchange;

import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySelector;
import java.util.Optional;

/**
 * How to import a file.
 *
 * @param label for a file with one key or certificate chain; default: its alias, or the label of the key in the token
 * @param properties of the new keys; an ID only for a file with one key
 * @param key the key whose certificate or public key the file must contain
 * @param force whether certificates may replace those of a key even if that is no renewal
 */
public record ImportOptions(
        Optional<String> label, KeyProperties properties, Optional<KeySelector> key, boolean force) {
    /** Whether the caller has chosen a label or an ID. */
    boolean isNamed() {
        return label.isPresent() || properties.id().isPresent();
    }
}
