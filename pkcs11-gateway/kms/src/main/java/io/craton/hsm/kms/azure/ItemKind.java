package io.craton.hsm.kms.azure;

import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.keys.secret.VersionedSecrets;

/** The two collections of a vault. */
enum ItemKind {
    KEY("Key", "keys"),
    SECRET("Secret", "secrets");

    private final String title;
    private final String collection;

    ItemKind(String title, String collection) {
        this.title = title;
        this.collection = collection;
    }

    static ItemKind ofPath(String path) {
        return path.startsWith("/secrets") || path.startsWith("/deletedsecrets") ? SECRET : KEY;
    }

    /** As in error codes. */
    String title() {
        return title;
    }

    /** As in paths. */
    String collection() {
        return collection;
    }

    boolean includes(Key key) {
        return switch (this) {
            case KEY -> key.main().isKey();
            case SECRET -> VersionedSecrets.isSecret(key) && !NameRules.isSetting(key.name());
        };
    }

    /** The same for everything that the application cannot see. */
    Refusal notFound() {
        return new Refusal(
                ProblemKind.NOT_FOUND,
                title
                        + " not found: the name or version does not exist or is deleted, or the application has no grant for it.");
    }
}
