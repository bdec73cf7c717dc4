package io.craton.hsm.core.key;

import io.craton.hsm.core.lifecycle.KeyConstraints;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A change of a secret that may store a data object. What it does depends on the secret and on the settings of the token,
 * which only the token's leader knows for sure.
 */
public sealed interface SecretChange {
    /** Vault's default. The clients of other interfaces expect the versions of their secrets to stay. */
    int KEPT_OF_KV = 10;

    /** How many of the newest versions a write keeps, if the secret and its token have these settings. */
    static int kept(KeyConstraints own, KeyConstraints defaults) {
        int chosen = own.keptVersions() == 0 ? defaults.keptVersions() : own.keptVersions();
        int usual = own.vaultCreationMillis() == 0 ? KeyEdit.KeptVersions.MAX : KEPT_OF_KV;
        return chosen == 0 ? usual : chosen;
    }

    /** The changes that it may make besides storing its object. */
    Stream<KeyChange> changes();

    /**
     * Stores the first or the next version, and destroys those beyond the number that is kept. If the target is a handle,
     * that version must be current.
     *
     * @param ifVersion the version that must be current, or 0 if the secret must have none
     * @param edits of the new version
     * @param ofNewSecret further edits if it is the first
     * @param then changes of the new version
     * @param isBrief whether the answer has only the oldest and the new version
     */
    record Write(
            Optional<Integer> ifVersion,
            List<KeyEdit> edits,
            List<KeyEdit> ofNewSecret,
            List<KeyChange> then,
            boolean isBrief)
            implements SecretChange {
        @Override
        public Stream<KeyChange> changes() {
            return then.stream();
        }
    }

    /**
     * Edits the secret.
     *
     * @param resets further edits, which need no right unless they change something
     * @param creates whether the object becomes a secret that has only settings, if there is none
     */
    record Configure(List<KeyEdit> edits, List<KeyEdit> resets, boolean creates, List<KeyEdit> ofNewSecret)
            implements SecretChange {
        @Override
        public Stream<KeyChange> changes() {
            return Stream.of(new KeyChange.Edit(
                    Stream.concat(edits.stream(), resets.stream()).toList(), false));
        }
    }

    /** Skips unknown numbers. The object replaces the current version, so that its number is not used again. */
    record Destroy(List<Integer> numbers) implements SecretChange {
        @Override
        public Stream<KeyChange> changes() {
            return Stream.of(new KeyChange.OfVersions(numbers, new KeyChange.Destroy(false)));
        }
    }
}
