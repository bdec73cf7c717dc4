package io.craton.hsm.core.key;

import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import java.util.List;

/**
 * What applications have set for all keys and secrets of a token. Immutable.
 *
 * @param keptVersions for a secret without a number of its own; this and the next two are as in {@link KeyConstraints}
 * @param forbidsUpsert whether an encryption with an unknown name fails, instead of creating a key
 */
public record KeySettings(
        int keptVersions, boolean needsCheckAndSet, long versionLifetimeMillis, boolean forbidsUpsert) {
    public static final KeySettings DEFAULT = new KeySettings(0, false, 0, false);

    /** Grants cover a setting by its name, as if it were a secret. */
    public enum Name {
        SECRET_DEFAULTS("kms-secret-defaults"),
        UPSERT("kms-disable-upsert");

        private final String text;

        Name(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        /** The rights to change the setting. Those of secrets can make other applications destroy versions. */
        public List<Right> rights() {
            return this == UPSERT
                    ? List.of(Right.CREATE, Right.DESTROY)
                    : List.of(Right.CREATE, Right.DESTROY, Right.LIFECYCLE);
        }

        /** What the conditions of a grant are compared with. */
        public Attributes attributes() {
            return Attributes.builder()
                    .put(ObjectClass.DATA)
                    .put(AttributeType.TOKEN, true)
                    .put(AttributeType.PRIVATE, true)
                    .putText(AttributeType.LABEL, text)
                    .build();
        }
    }

    /** Changes one setting. Idempotent. */
    public sealed interface Change {
        default Name name() {
            return this instanceof OfSecrets ? Name.SECRET_DEFAULTS : Name.UPSERT;
        }
    }

    /** Changes the defaults of secrets. Edits of anything else have no effect. */
    public record OfSecrets(List<KeyEdit> edits) implements Change {}

    /** Allows or forbids that an encryption creates its key. */
    public record OfUpsert(boolean isForbidden) implements Change {}

    public KeySettings after(Change change) {
        return switch (change) {
            case OfSecrets(List<KeyEdit> edits) -> with(KeyEdits.applied(edits, ofSecrets()));
            case OfUpsert(boolean isForbidden) ->
                new KeySettings(keptVersions, needsCheckAndSet, versionLifetimeMillis, isForbidden);
        };
    }

    public KeySettings with(KeyConstraints ofSecrets) {
        return new KeySettings(
                ofSecrets.keptVersions(),
                ofSecrets.needsCheckAndSet(),
                ofSecrets.versionLifetimeMillis(),
                forbidsUpsert);
    }

    public KeyConstraints ofSecrets() {
        return KeyEdits.applied(
                List.of(
                        new KeyEdit.KeptVersions(keptVersions),
                        new KeyEdit.CheckAndSet(needsCheckAndSet),
                        new KeyEdit.VersionLifetime(versionLifetimeMillis)),
                KeyConstraints.NONE);
    }
}
