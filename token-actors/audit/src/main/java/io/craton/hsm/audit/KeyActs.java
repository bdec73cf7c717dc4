package io.craton.hsm.audit;

import static io.craton.hsm.core.audit.Act.detail;

import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Act.Detail;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.mechanism.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** How the audit log names the changes of keys. A restore repeats revocations from these records. */
final class KeyActs {
    private KeyActs() {}

    static Act of(KeyRequest.Changing request, String action) {
        Act act = switch (request) {
            case KeyRequest.Change it -> of(it.change());
            case KeyRequest.Rotate it ->
                Act.of(action, detail("overlap_millis", it.overlapMillis()), detail("staging", it.staging()))
                        .with(details(it.edits()));
            case KeyRequest.AddVersion it ->
                Act.of(action, detail("overlap_millis", it.overlapMillis()), detail("staging", it.staging()))
                        .with(details(it.edits()));
            case KeyRequest.RotateIfDue _, KeyRequest.ReplaceCertificates _ -> Act.of(action);
        };
        return act.with(List.of(detail("slot", request.scope().slot().value()), detail("key", request.key())));
    }

    private static Act of(KeyChange change) {
        return switch (change) {
            case KeyChange.SetState it ->
                Act.of("SetKeyState", detail("state", it.to().word()), detail("reason", it.reason()));
            case KeyChange.RepeatState it ->
                Act.of("RepeatKeyState", detail("state", it.change().to().word()));
            case KeyChange.SetLimits it -> limits(it.change());
            case KeyChange.AllocateUses it ->
                Act.of("AllocateKeyUses", detail("use", it.operation().label()), detail("units", it.units()));
            case KeyChange.UseCopy it ->
                Act.of(
                        "UseKeyCopy",
                        detail(
                                "use",
                                LimitedOperation.of(it.operation())
                                        .map(LimitedOperation::label)
                                        .orElse("")),
                        detail("mechanism", it.mechanism()));
            case KeyChange.CompleteRotation it ->
                Act.of("CompleteRotation", detail("overlap_millis", it.overlapMillis()), detail("force", it.force()));
            case KeyChange.UndoRotation it -> Act.of("UndoRotation", detail("overlap_millis", it.overlapMillis()));
            case KeyChange.Rename it -> Act.of("RenameKey", detail("new_name", it.name()));
            case KeyChange.SetSchedule it ->
                Act.of(
                        "SetRotationSchedule",
                        detail("every_millis", it.everyMillis()),
                        detail("overlap_millis", it.overlapMillis()));
            case KeyChange.RemoveSchedule _ -> Act.of("RemoveRotationSchedule");
            case KeyChange.ScheduleDeletion it ->
                Act.of(
                        "ScheduleKeyDeletion",
                        detail("delay_millis", it.delayMillis()),
                        detail("disables", it.disables()));
            case KeyChange.SetHold it ->
                Act.of(
                        it.isPlaced() ? "DisableKey" : "EnableKey",
                        detail("hold", it.hold().word()));
            case KeyChange.Edit it -> Act.of("EditKey").with(details(it.edits()));
            case KeyChange.RepeatEdit it -> Act.of("RepeatKeyEdit", detailOf(it.edit()));
            case KeyChange.CancelDeletion it -> Act.of("CancelKeyDeletion", detail("disables", it.disables()));
            case KeyChange.Destroy it -> Act.of("DestroyKey", detail("all_versions", it.allVersions()));
            case KeyChange.DestroyIfDue _, KeyChange.Purge _ -> Act.of("DestroyKey", detail("all_versions", true));
        };
    }

    private static List<Detail> details(List<KeyEdit> edits) {
        return edits.stream().limit(KeyEdit.MAX_AT_ONCE).map(KeyActs::detailOf).toList();
    }

    /** Free text is not recorded, because an application may have put anything into it. */
    private static Detail detailOf(KeyEdit edit) {
        return switch (edit) {
            case KeyEdit.MinDecryptionVersion it -> EditDetail.MIN_DECRYPTION_VERSION.of(it.version());
            case KeyEdit.MinEncryptionVersion it -> EditDetail.MIN_ENCRYPTION_VERSION.of(it.version());
            case KeyEdit.DeletionProtection it -> EditDetail.DELETION_PROTECTION.of(it.isOn());
            case KeyEdit.ImportOnly it -> EditDetail.IMPORT_ONLY.of(it.isOn());
            case KeyEdit.PlaintextBackup it -> EditDetail.PLAINTEXT_BACKUP.of(it.isAllowed());
            case KeyEdit.KeptVersions it -> EditDetail.KEPT_VERSIONS.of(it.count());
            case KeyEdit.CheckAndSet it -> EditDetail.CHECK_AND_SET.of(it.isRequired());
            case KeyEdit.VersionLifetime it -> EditDetail.VERSION_LIFETIME_MILLIS.of(it.millis());
            case KeyEdit.NotBefore it -> EditDetail.NOT_BEFORE_MILLIS.of(it.millis());
            case KeyEdit.Expires it -> EditDetail.EXPIRES_MILLIS.of(it.millis());
            case KeyEdit.ProcessStart it -> EditDetail.PROCESS_START_MILLIS.of(it.millis());
            case KeyEdit.PermittedOperations it ->
                EditDetail.PERMITTED_OPERATIONS.of(
                        it.operations().stream().map(Operation::name).collect(Collectors.joining(" ")));
            case KeyEdit.SoftDeletion it -> EditDetail.DELETED.of(it.isDeleted());
            case KeyEdit.SoftDeletionAt it -> EditDetail.DELETION_MILLIS.of(it.millis());
            case KeyEdit.SetTags it -> EditDetail.TAGS_SET.of(it.tags().size());
            case KeyEdit.RemoveTags it -> EditDetail.TAGS_REMOVED.of(it.names().size());
            case KeyEdit.Description _ -> EditDetail.DESCRIPTION_CHANGED.of(true);
            case KeyEdit.ContentType _ -> EditDetail.CONTENT_TYPE_CHANGED.of(true);
        };
    }

    private static Act limits(LimitChange change) {
        Detail operation = detail("use", change.operation().label());
        return change instanceof LimitChange.SetLimits
                ? Act.of(
                        "SetKeyLimits",
                        operation,
                        detail("limits", change.applyTo(KeyLimits.NONE).text()))
                : Act.of("RemoveKeyLimits", operation);
    }

    /** What the record of a successful change adds. */
    static List<Detail> result(KeyRequest.Changing request, KeyChangeResult changed) {
        List<Detail> details = new ArrayList<>();
        if (!changed.objects().isEmpty()) {
            details.add(detail("objects", new Act.Handles(changed.objects())));
        }
        if (!(request instanceof KeyRequest.Change || request instanceof KeyRequest.ReplaceCertificates)) {
            changed.key().map(key -> key.versions().getLast()).ifPresent(newest -> {
                details.add(detail("version", newest.number()));
                details.add(detail("staged", newest.stage() == Key.Stage.STAGED));
            });
        }
        return details;
    }
}
