package io.craton.hsm.audit;

import static io.craton.hsm.core.audit.AuditAction.detail;

import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditAction.Detail;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.util.ArrayList;
import java.util.List;

/** How the audit log names the changes of keys. A restore repeats revocations from these records. */
final class KeyAuditDetails {
    private KeyAuditDetails() {}

    static AuditAction of(KeyRequest.Changing request, String action) {
        AuditAction act = switch (request) {
            case KeyRequest.Change it -> of(it.change());
            case KeyRequest.Rotate it -> of(action, it.options()).with(given(it));
            case KeyRequest.AddVersion it ->
                of(action, new VersionOptions(it.ifVersion(), it.overlapMillis(), it.staging(), it.edits()));
            case KeyRequest.RotateIfDue _, KeyRequest.ReplaceCertificates _ -> AuditAction.of(action);
        };
        return act.with(List.of(detail("slot", request.scope().slot().value()), detail("key", request.key())));
    }

    private static AuditAction of(KeyChange change) {
        return switch (change) {
            case KeyChange.SetState it ->
                AuditAction.of(
                        "SetKeyState",
                        detail("state", it.to().word()),
                        detail("reason", it.reason()),
                        detail("all_versions", it.allVersions()));
            case KeyChange.RepeatState it ->
                AuditAction.of(
                        "RepeatKeyState", detail("state", it.change().to().word()));
            case KeyChange.SetLimits it -> limits(it.change());
            case KeyChange.AllocateUses it ->
                AuditAction.of("AllocateKeyUses", detail("use", it.operation().label()), detail("units", it.units()));
            case KeyChange.UseCopy it ->
                AuditAction.of(
                        "UseKeyCopy",
                        detail(
                                "use",
                                LimitedOperation.of(it.operation())
                                        .map(LimitedOperation::label)
                                        .orElse("")),
                        detail("mechanism", it.mechanism()));
            case KeyChange.CompleteRotation it ->
                AuditAction.of(
                        "CompleteRotation", detail("overlap_millis", it.overlapMillis()), detail("force", it.force()));
            case KeyChange.UndoRotation it ->
                AuditAction.of("UndoRotation", detail("overlap_millis", it.overlapMillis()));
            case KeyChange.Rename it -> AuditAction.of("RenameKey", detail("new_name", it.name()));
            case KeyChange.SetSchedule it ->
                AuditAction.of(
                        "SetRotationSchedule",
                        detail("every_millis", it.everyMillis()),
                        detail("overlap_millis", it.overlapMillis()));
            case KeyChange.RemoveSchedule _ -> AuditAction.of("RemoveRotationSchedule");
            case KeyChange.ScheduleDeletion it ->
                AuditAction.of(
                        "ScheduleKeyDeletion",
                        detail("delay_millis", it.delayMillis()),
                        detail("disables", it.disables()));
            case KeyChange.SetHold it ->
                AuditAction.of(
                        it.isPlaced() ? "DisableKey" : "EnableKey",
                        detail("hold", it.hold().word()));
            case KeyChange.Edit it -> AuditAction.of("EditKey").with(EditDetail.of(it.edits()));
            case KeyChange.RepeatEdit it -> AuditAction.of("RepeatKeyEdit", EditDetail.of(it.edit()));
            case KeyChange.CancelDeletion it -> AuditAction.of("CancelKeyDeletion", detail("disables", it.disables()));
            case KeyChange.Destroy it -> AuditAction.of("DestroyKey", detail("all_versions", it.allVersions()));
            case KeyChange.DestroyIfDue _, KeyChange.Purge _ ->
                AuditAction.of("DestroyKey", detail("all_versions", true));
        };
    }

    private static AuditAction of(String action, VersionOptions it) {
        return AuditAction.of(action, detail("overlap_millis", it.overlapMillis()), detail("staging", it.staging()))
                .with(EditDetail.of(it.edits()));
    }

    /** The attributes that a new version gets besides the inherited ones. */
    private static List<Detail> given(KeyRequest.Rotate request) {
        Attributes all =
                request.ofPublicKey().toBuilder().putAll(request.ofKey()).build();
        return all.size() == 0 ? List.of() : List.of(RequestAuditDetails.set(Template.of(all)));
    }

    private static AuditAction limits(LimitChange change) {
        Detail operation = detail("use", change.operation().label());
        return change instanceof LimitChange.SetLimits
                ? AuditAction.of(
                        "SetKeyLimits",
                        operation,
                        detail("limits", change.applyTo(KeyLimits.NONE).text()))
                : AuditAction.of("RemoveKeyLimits", operation);
    }

    /** What the record of a successful change adds. */
    static List<Detail> result(KeyRequest.Changing request, KeyChangeResult changed) {
        List<Detail> details = new ArrayList<>();
        if (!changed.objects().isEmpty()) {
            details.add(detail("objects", new AuditAction.Handles(changed.objects())));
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
