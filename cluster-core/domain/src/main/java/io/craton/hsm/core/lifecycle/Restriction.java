package io.craton.hsm.core.lifecycle;

import io.craton.hsm.core.usage.KeyUser;
import java.util.List;
import java.util.stream.Stream;

/** What only its author or an operator may lift. The ordinals are persisted, so new constants go last. */
public enum Restriction {
    DISABLED,
    VERSION_DISABLED,
    ARCHIVED,
    MIN_DECRYPTION_VERSION,
    MIN_ENCRYPTION_VERSION,
    DELETION_PROTECTION,
    IMPORT_ONLY,
    CHECK_AND_SET,
    VERSION_LIFETIME,
    NOT_BEFORE,
    EXPIRY,
    PROCESS_START,
    FORBIDDEN_OPERATIONS;

    /** Someone who has set a restriction, or made it stricter. */
    public record Author(Restriction restriction, KeyUser user) {}

    /** With two authors, no application can lift a restriction, so further ones make no difference. */
    private static final int MAX_AUTHORS_OF_ONE = 2;

    public static final int MAX_AUTHORS = MAX_AUTHORS_OF_ONE * values().length;

    /** Whether the change lifts only restrictions that this user may lift. */
    public static boolean mayChange(KeyUser user, StateRecord before, StateRecord after) {
        return user.isOperator()
                || before.authors().stream()
                        .allMatch(it ->
                                it.user().equals(user) || !it.restriction().forbidsMore(before, after));
    }

    /** The authors after this user has made the change. */
    public static List<Author> authors(KeyUser user, StateRecord before, StateRecord after) {
        Stream<Author> added =
                Stream.of(values()).filter(it -> it.forbidsMore(after, before)).map(it -> new Author(it, user));
        return bounded(Stream.concat(before.authors().stream(), added)
                .filter(it -> it.restriction().forbidsMore(after, StateRecord.NONE))
                .toList());
    }

    static List<Author> bounded(List<Author> authors) {
        return Stream.of(values())
                .flatMap(it -> authors.stream()
                        .filter(author -> author.restriction() == it)
                        .distinct()
                        .limit(MAX_AUTHORS_OF_ONE))
                .toList();
    }

    /** Whether this restriction forbids something in one record that it permits in the other. */
    private boolean forbidsMore(StateRecord one, StateRecord other) {
        return this == FORBIDDEN_OPERATIONS
                ? !one.constraints()
                        .ofVersion()
                        .permitted()
                        .containsAll(other.constraints().ofVersion().permitted())
                : strictness(other) < strictness(one);
    }

    private long strictness(StateRecord record) {
        KeyConstraints key = record.constraints().ofKey();
        VersionConstraints version = record.constraints().ofVersion();
        return switch (this) {
            case DISABLED -> record.holds().contains(KeyHold.APPLICATION) ? 1 : 0;
            case VERSION_DISABLED -> record.holds().contains(KeyHold.VERSION) ? 1 : 0;
            case ARCHIVED -> record.holds().contains(KeyHold.ARCHIVE) ? 1 : 0;
            case MIN_DECRYPTION_VERSION -> key.minDecryptionVersion();
            case MIN_ENCRYPTION_VERSION -> key.minEncryptionVersion();
            case DELETION_PROTECTION -> key.isDeletionProtected() ? 1 : 0;
            case IMPORT_ONLY -> key.isImportOnly() ? 1 : 0;
            case CHECK_AND_SET -> key.needsCheckAndSet() ? 1 : 0;
            case VERSION_LIFETIME -> key.versionLifetimeMillis() == 0 ? Long.MIN_VALUE : -key.versionLifetimeMillis();
            case NOT_BEFORE -> version.notBeforeMillis();
            case EXPIRY -> -version.expiresMillis();
            case PROCESS_START -> version.processStartMillis();
            case FORBIDDEN_OPERATIONS -> -version.permitted().size();
        };
    }
}
