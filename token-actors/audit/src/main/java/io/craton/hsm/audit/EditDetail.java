package io.craton.hsm.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.object.AwsPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the audit log records each {@link KeyEdit}, and how a restore reads it back. */
public enum EditDetail {
    MIN_DECRYPTION_VERSION,
    MIN_ENCRYPTION_VERSION,
    DELETION_PROTECTION,
    APPROVAL_REQUIRED,
    IMPORT_ONLY,
    PLAINTEXT_BACKUP,
    VAULT_CREATION_MILLIS,
    KEPT_VERSIONS,
    CHECK_AND_SET,
    VERSION_LIFETIME_MILLIS,
    ROTATION_PERIOD_MILLIS,
    NOT_BEFORE_MILLIS,
    EXPIRES_MILLIS,
    PROCESS_START_MILLIS,
    PERMITTED_OPERATIONS,
    DELETED,
    DELETION_MILLIS,
    TAGS_SET,
    TAGS_REMOVED,
    DESCRIPTION_CHANGED,
    CONTENT_TYPE_CHANGED,
    AWS_POLICY,
    AWS_GRANT,
    AZURE_NOTE_CHANGED;

    static List<AuditAction.Detail> of(List<KeyEdit> edits) {
        return edits.stream().limit(KeyEdit.MAX_AT_ONCE).map(EditDetail::of).toList();
    }

    /** Free text is not recorded, because an application may have put anything into it. */
    static AuditAction.Detail of(KeyEdit edit) {
        return switch (edit) {
            case KeyEdit.MinDecryptionVersion it -> MIN_DECRYPTION_VERSION.with(it.version());
            case KeyEdit.MinEncryptionVersion it -> MIN_ENCRYPTION_VERSION.with(it.version());
            case KeyEdit.DeletionProtection it -> DELETION_PROTECTION.with(it.isOn());
            case KeyEdit.ApprovalRequired it -> APPROVAL_REQUIRED.with(it.isOn());
            case KeyEdit.ImportOnly it -> IMPORT_ONLY.with(it.isOn());
            case KeyEdit.PlaintextBackup it -> PLAINTEXT_BACKUP.with(it.isAllowed());
            case KeyEdit.VaultCreation it -> VAULT_CREATION_MILLIS.with(it.millis());
            case KeyEdit.KeptVersions it -> KEPT_VERSIONS.with(it.count());
            case KeyEdit.CheckAndSet it -> CHECK_AND_SET.with(it.isRequired());
            case KeyEdit.VersionLifetime it -> VERSION_LIFETIME_MILLIS.with(it.millis());
            case KeyEdit.RotationPeriod it -> ROTATION_PERIOD_MILLIS.with(it.millis());
            case KeyEdit.NotBefore it -> NOT_BEFORE_MILLIS.with(it.millis());
            case KeyEdit.Expires it -> EXPIRES_MILLIS.with(it.millis());
            case KeyEdit.ProcessStart it -> PROCESS_START_MILLIS.with(it.millis());
            case KeyEdit.PermittedOperations it ->
                PERMITTED_OPERATIONS.with(
                        it.operations().stream().map(Operation::name).collect(Collectors.joining(" ")));
            case KeyEdit.SoftDeletion it -> DELETED.with(it.isDeleted());
            case KeyEdit.SoftDeletionAt it -> DELETION_MILLIS.with(it.millis());
            case KeyEdit.SetTags it -> TAGS_SET.with(it.tags().size());
            case KeyEdit.RemoveTags it -> TAGS_REMOVED.with(it.names().size());
            case KeyEdit.Description _ -> DESCRIPTION_CHANGED.with(true);
            case KeyEdit.ContentType _ -> CONTENT_TYPE_CHANGED.with(true);
            case KeyEdit.SetAwsPolicy it ->
                AWS_POLICY.with(it.appliedTo(AwsPolicy.DEFAULT).word());
            case KeyEdit.AddAwsGrant _ -> AWS_GRANT.with("unenforced");
            case KeyEdit.RemoveAwsGrant _ -> AWS_GRANT.with("removed");
            case KeyEdit.SetAzureNote it -> AZURE_NOTE_CHANGED.with(it.note().name());
        };
    }

    /** The edit that a detail records, if it is one that can stop a use or a deletion, which a restore must repeat. */
    public static Optional<KeyEdit> restriction(String detail, JsonNode value) {
        List<String> words = List.of(value.asText().split(" "));
        return Optional.ofNullable(
                switch (named(detail).orElse(null)) {
                    case MIN_DECRYPTION_VERSION -> new KeyEdit.MinDecryptionVersion(value.asInt());
                    case MIN_ENCRYPTION_VERSION -> new KeyEdit.MinEncryptionVersion(value.asInt());
                    case DELETION_PROTECTION -> new KeyEdit.DeletionProtection(value.asBoolean());
                    case APPROVAL_REQUIRED -> new KeyEdit.ApprovalRequired(value.asBoolean());
                    case NOT_BEFORE_MILLIS -> new KeyEdit.NotBefore(value.asLong());
                    case EXPIRES_MILLIS -> new KeyEdit.Expires(value.asLong());
                    case PROCESS_START_MILLIS -> new KeyEdit.ProcessStart(value.asLong());
                    case DELETED -> new KeyEdit.SoftDeletion(value.asBoolean());
                    case PERMITTED_OPERATIONS ->
                        new KeyEdit.PermittedOperations(Stream.of(Operation.values())
                                .filter(it -> words.contains(it.name()))
                                .toList());
                    case null, default -> null;
                });
    }

    private static Optional<EditDetail> named(String word) {
        return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst();
    }

    private AuditAction.Detail with(Object value) {
        return AuditAction.detail(word(), value);
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
