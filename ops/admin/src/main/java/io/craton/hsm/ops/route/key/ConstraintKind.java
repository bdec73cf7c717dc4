package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.lifecycle.KeyConstraints;
import io.craton.hsm.core.lifecycle.VersionConstraints;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.ops.api.PeriodText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A constraint that applications set through their protocols, or an operator has set, as operators see and remove it. */
enum ConstraintKind {
    APPROVAL,
    DELETION_PROTECTION,
    MIN_DECRYPTION_VERSION,
    MIN_ENCRYPTION_VERSION,
    IMPORT_ONLY,
    VERSION_LIFETIME,
    KEPT_VERSIONS,
    CHECK_AND_SET,
    NOT_BEFORE,
    EXPIRY,
    PROCESS_START,
    FORBIDDEN_OPERATIONS,
    SOFT_DELETION;

    /** The name in the admin API, such as {@code deletion-protection}. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Optional<ConstraintKind> named(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    /** The edit that removes it. */
    KeyEdit removal() {
        return switch (this) {
            case APPROVAL -> new KeyEdit.ApprovalRequired(false);
            case DELETION_PROTECTION -> new KeyEdit.DeletionProtection(false);
            case MIN_DECRYPTION_VERSION -> new KeyEdit.MinDecryptionVersion(1);
            case MIN_ENCRYPTION_VERSION -> new KeyEdit.MinEncryptionVersion(0);
            case IMPORT_ONLY -> new KeyEdit.ImportOnly(false);
            case VERSION_LIFETIME -> new KeyEdit.VersionLifetime(0);
            case KEPT_VERSIONS -> new KeyEdit.KeptVersions(0);
            case CHECK_AND_SET -> new KeyEdit.CheckAndSet(false);
            case NOT_BEFORE -> new KeyEdit.NotBefore(VersionConstraints.ALWAYS);
            case EXPIRY -> new KeyEdit.Expires(VersionConstraints.NEVER);
            case PROCESS_START -> new KeyEdit.ProcessStart(VersionConstraints.ALWAYS);
            case FORBIDDEN_OPERATIONS -> new KeyEdit.PermittedOperations(VersionConstraints.OPERATIONS);
            case SOFT_DELETION -> new KeyEdit.SoftDeletion(false);
        };
    }

    /** Whether all versions of a key share it. */
    boolean isOnWholeKey() {
        return removal() instanceof KeyEdit.OfKey;
    }

    /** A sentence with its value, if the selected version has it. A copy also has those of its originals. */
    Optional<String> of(Key key) {
        KeyConstraints whole = key.constraints();
        Key.Version version = key.selectedVersion();
        VersionConstraints own = version.constraints();
        String use = version.main().is(ObjectClass.DATA)
                ? "is marked as not valid, but can still be read"
                : "only verifies, decrypts and unwraps";
        return switch (this) {
            case APPROVAL ->
                when(whole.needsApproval(), () -> "Each use needs an approval, and it cannot be copied or exported.");
            case DELETION_PROTECTION -> when(whole.isDeletionProtected(), () -> "It cannot be destroyed.");
            case MIN_DECRYPTION_VERSION ->
                when(
                        whole.minDecryptionVersion() > 1,
                        () -> "Versions below " + whole.minDecryptionVersion() + " cannot be used.");
            case MIN_ENCRYPTION_VERSION ->
                when(
                        whole.minEncryptionVersion() > 1,
                        () -> "Versions below " + whole.minEncryptionVersion() + " only verify, decrypt and unwrap.");
            case IMPORT_ONLY -> when(whole.isImportOnly(), () -> "New versions must be imported.");
            case VERSION_LIFETIME ->
                when(
                        whole.versionLifetimeMillis() > 0,
                        () -> "New versions end after " + PeriodText.of(whole.versionLifetimeMillis()) + ".");
            case KEPT_VERSIONS ->
                when(
                        whole.keptVersions() > 0,
                        () -> "A write keeps only " + Wording.count(whole.keptVersions(), "version") + ".");
            case CHECK_AND_SET ->
                when(whole.needsCheckAndSet(), () -> "A write must name the version that it follows.");
            case NOT_BEFORE -> time(own.notBeforeMillis()).map(it -> "Before " + it + ", this version " + use + ".");
            case EXPIRY -> time(own.expiresMillis()).map(it -> "From " + it + ", this version " + use + ".");
            case PROCESS_START ->
                time(own.processStartMillis())
                        .map(it -> "Before " + it + ", this version does not verify, decrypt or unwrap.");
            case FORBIDDEN_OPERATIONS ->
                when(own.narrowsOperations(), () -> "This version is limited to: " + permitted(own) + ".");
            case SOFT_DELETION ->
                time(own.deletionMillis())
                        .map(it -> "From " + it + ", this version counts as deleted, but keeps its value.");
        };
    }

    private static Optional<String> when(boolean isSet, Supplier<String> sentence) {
        return isSet ? Optional.of(sentence.get()) : Optional.empty();
    }

    private static Optional<String> time(long millis) {
        return when(
                millis != VersionConstraints.ALWAYS && millis != VersionConstraints.NEVER,
                () -> Instant.ofEpochMilli(millis)
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString());
    }

    private static String permitted(VersionConstraints version) {
        return version.permitted().isEmpty()
                ? "nothing"
                : version.permitted().stream()
                        .map(it -> it.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", "));
    }
}
