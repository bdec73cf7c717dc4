package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Act;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The names under which the audit log records the edits of a key, and from which a restore reads them. */
public enum EditDetail {
    MIN_DECRYPTION_VERSION,
    MIN_ENCRYPTION_VERSION,
    DELETION_PROTECTION,
    IMPORT_ONLY,
    PLAINTEXT_BACKUP,
    KEPT_VERSIONS,
    CHECK_AND_SET,
    VERSION_LIFETIME_MILLIS,
    NOT_BEFORE_MILLIS,
    EXPIRES_MILLIS,
    PROCESS_START_MILLIS,
    PERMITTED_OPERATIONS,
    DELETED,
    DELETION_MILLIS,
    TAGS_SET,
    TAGS_REMOVED,
    DESCRIPTION_CHANGED,
    CONTENT_TYPE_CHANGED;

    public static Optional<EditDetail> named(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    Act.Detail of(Object value) {
        return Act.detail(word(), value);
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
