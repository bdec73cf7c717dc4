package io.craton.hsm.audit;

import static io.craton.hsm.core.audit.AuditAction.detail;

import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditAction.Detail;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.RequestDescription;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyReport;
import io.craton.hsm.core.key.KeySettings;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.SecretChange;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.key.VersionLedger;
import io.craton.hsm.core.key.VersionOptions;
import io.craton.hsm.core.limit.KeyLimits;
import io.craton.hsm.core.limit.LimitChange;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How the audit log names the changes of keys. A restore repeats revocations from these records. */
final class KeyAuditDetails {
    private static final String CREATE = "CreateObject";
    private static final String DESTROY_OBJECT = "DestroyObject";
    private static final String SET_ATTRIBUTES = "SetAttributeValue";
    private static final String ADD_VERSION = "AddKeyVersion";

    private KeyAuditDetails() {}

    static List<Detail> of(KeySettings.Change change) {
        List<Detail> own = switch (change) {
            case KeySettings.OfSecrets it -> EditDetail.of(it.edits());
            case KeySettings.OfUpsert it -> List.of(detail("disable_upsert", it.isForbidden()));
        };
        return Stream.concat(Stream.of(detail("setting", change.name().text())), own.stream())
                .toList();
    }

    /** What the request asks for, as far as that is known before the leader has answered. */
    static AuditAction of(KeyRequest.Changing request, String action, RecordNames names) {
        return switch (request) {
            case KeyRequest.Change _, KeyRequest.ChangeSecret _ ->
                asked(request, KeyReport.NONE, names).stream()
                        .findFirst()
                        .orElseGet(() -> about(AuditAction.of(action), request, KeyReport.NONE, names));
            case KeyRequest.Adding it -> added(it, action, KeyReport.NONE, names);
            case KeyRequest.ReplaceCertificates it -> about(AuditAction.of(action), it, KeyReport.NONE, names);
            case KeyRequest.ChangingKnown it ->
                about(AuditAction.of(action), it.scope().slot(), it.key());
        };
    }

    /**
     * The records of a request that the leader has answered or may have carried out, one for each step. Never empty.
     *
     * @param whole describes the request with its result
     */
    static List<AuditAction> steps(
            HsmRequest<?> request, AuditAction whole, Outcome<?> outcome, KeyReport report, RecordNames names) {
        if (!(request instanceof KeyRequest.Change || request instanceof KeyRequest.ChangeSecret)) {
            SlotId slot = RequestDescription.of(request).slot();
            KeyReport.Added described = addsVersion(request) ? addition(report).orElse(null) : null;
            AuditAction own = located(request, whole, outcome, report, names);
            return slot == null || !outcome.isDone()
                    ? List.of(own)
                    : Stream.concat(
                                    Stream.of(own),
                                    report.steps().stream()
                                            .filter(it -> !it.equals(described))
                                            .map(it -> of(it, slot)))
                            .toList();
        }
        KeyRequest.Changing changing = (KeyRequest.Changing) request;
        SlotId slot = changing.scope().slot();
        if (outcome.isDone() && !report.steps().isEmpty()) {
            return report.steps().stream().map(it -> of(it, slot)).toList();
        }
        // A rule that has chosen nothing needed no right, so what it might have done must not be recorded as done.
        if (outcome instanceof Outcome.Done<?>(KeyChangeResult done)
                && done.objects().isEmpty()
                && request instanceof KeyRequest.Change it
                && it.change() instanceof KeyChange.ByRule) {
            return List.of(about(of(new KeyChange.Edit(List.of(), true)), it, report, names));
        }
        if (!outcome.isDone() && report.refused().orElse(null) instanceof KeyReport.Refused refused) {
            return List.of(about(of(refused.change()), slot, refused.key()));
        }
        List<ObjectHandle> objects =
                outcome instanceof Outcome.Done<?>(KeyChangeResult result) ? result.objects() : List.of();
        List<AuditAction> asked = asked(changing, report, names).stream()
                .map(it -> it.with(objects(objects)))
                .toList();
        return asked.isEmpty() ? List.of(whole) : asked;
    }

    private static boolean addsVersion(HsmRequest<?> request) {
        return request instanceof KeyRequest.Adding
                || request instanceof KeyRequest.RotateIfDue
                || request instanceof KeyRequest.Unwrap;
    }

    /** Only the leader knows which version a new one follows. */
    private static AuditAction located(
            HsmRequest<?> request, AuditAction whole, Outcome<?> outcome, KeyReport report, RecordNames names) {
        return switch (request) {
            case KeyRequest.Adding it ->
                added(it, whole.name(), report, names)
                        .with(
                                outcome instanceof Outcome.Done<?>(KeyChangeResult changed)
                                        ? result(it, changed)
                                        : List.of());
            case KeyRequest.ReplaceCertificates it ->
                about(AuditAction.of(whole.name()), it, report, names)
                        .with(
                                outcome instanceof Outcome.Done<?>(KeyChangeResult changed)
                                        ? result(it, changed)
                                        : List.of());
            case KeyRequest.Unwrap it
            when it.predecessor().isPresent() ->
                whole.with(addition(report)
                        .map(KeyReport.Added::key)
                        .or(report::key)
                        .map(key -> List.of(detail("predecessor", key)))
                        .orElseGet(() ->
                                names.selectedBy(it.predecessor().get().target().selector())));
            case HsmRequest<?> _ -> whole;
        };
    }

    private static AuditAction added(KeyRequest.Adding request, String action, KeyReport report, RecordNames names) {
        Optional<KeyReport.Added> step = addition(report);
        AuditAction act = of(action, step.map(KeyReport.Added::options).orElseGet(request::options))
                .with(request instanceof KeyRequest.Rotate it ? given(it) : List.of());
        return step.map(it -> about(act, request.scope().slot(), it.key()))
                .orElseGet(() -> about(act, request, report, names));
    }

    private static Optional<KeyReport.Added> addition(KeyReport report) {
        return report.steps().stream()
                .filter(KeyReport.Added.class::isInstance)
                .map(KeyReport.Added.class::cast)
                .findFirst();
    }

    private static List<AuditAction> asked(KeyRequest.Changing request, KeyReport report, RecordNames names) {
        if (request instanceof KeyRequest.ChangeSecret it && it.change() instanceof SecretChange.Write write) {
            AuditAction act = report.key().isPresent()
                    ? of(ADD_VERSION, new VersionOptions(0, 0, Staging.NEVER, write.edits()))
                    : AuditAction.of(CREATE).with(EditDetail.of(write.edits()));
            return List.of(about(act, request, report, names));
        }
        Stream<KeyChange> changes = switch (request) {
            case KeyRequest.Change it -> Stream.of(it.change());
            case KeyRequest.ChangeSecret it -> it.change().changes();
            case KeyRequest.Adding _, KeyRequest.ReplaceCertificates _, KeyRequest.ChangingKnown _ -> Stream.empty();
        };
        return changes.flatMap(change -> asked(change, request, report, names)).toList();
    }

    private static Stream<AuditAction> asked(
            KeyChange change, KeyRequest.Changing request, KeyReport report, RecordNames names) {
        SlotId slot = request.scope().slot();
        return switch (change) {
            case KeyChange.Single it -> Stream.of(about(of(it), request, report, names));
            case KeyChange.RequireAbsent _, KeyChange.RequireUpsert _ -> Stream.empty();
            case KeyChange.OfOlderVersions it ->
                it.steps()
                        .map(step -> about(of(step), slot, request.target(), names)
                                .with(List.of(detail("before_version", it.number()))));
            case KeyChange.Promote it -> it.steps().map(step -> about(of(step), request, report, names));
            case KeyChange.All it -> it.changes().stream().flatMap(each -> asked(each, request, report, names));
            // The selected version is not the one that changes, so the record names the key without a handle.
            case KeyChange.OfVersions it ->
                it.change()
                        .steps()
                        .map(step ->
                                about(of(step), slot, request.target(), names).with(List.of(versions(it))));
            case KeyChange.Either it -> asked(it.ifMet(), request, report, names);
            case KeyChange.RequireUnused _ -> Stream.empty();
            case KeyChange.ByRule it -> asked(it.rule().atMost(), request, report, names);
            case KeyChange.OfOther it -> it.change().steps().map(step -> about(of(step), slot, it.target(), names));
        };
    }

    private static Detail versions(KeyChange.OfVersions change) {
        return detail(
                "versions",
                change.numbers().stream()
                        .distinct()
                        .limit(VersionLedger.MAX_VERSIONS)
                        .map(String::valueOf)
                        .collect(Collectors.joining(" ")));
    }

    private static AuditAction of(KeyReport.Step step, SlotId slot) {
        return switch (step) {
            case KeyReport.Changed it
            when (it.change() instanceof KeyChange.DestroyObject || it.change() instanceof KeyChange.SetAttributes)
                    && it.objects().size() == 1 -> about(of(it.change()), slot, it.key());
            case KeyReport.Changed it -> about(of(it.change()), slot, it.key()).with(objects(it.objects()));
            case KeyReport.Created it ->
                AuditAction.of(CREATE, detail("slot", slot.value()))
                        .with(EditDetail.of(it.edits()))
                        .with(List.of(detail("object", it.objects().getFirst())));
            case KeyReport.Added it ->
                about(of(ADD_VERSION, it.options()), slot, it.key())
                        .with(objects(it.objects()))
                        .with(List.of(detail("version", it.version()), detail("staged", false)));
        };
    }

    private static AuditAction about(
            AuditAction act, KeyRequest.Changing request, KeyReport report, RecordNames names) {
        SlotId slot = request.scope().slot();
        return report.key()
                .or(request.target()::handle)
                .map(key -> about(act, slot, key))
                .orElseGet(() -> about(act, slot, request.target(), names));
    }

    private static AuditAction about(AuditAction act, SlotId slot, ObjectHandle key) {
        String role = act.name().equals(DESTROY_OBJECT) || act.name().equals(SET_ATTRIBUTES) ? "object" : "key";
        return act.with(List.of(detail("slot", slot.value()), detail(role, key)));
    }

    private static AuditAction about(AuditAction act, SlotId slot, KeyTarget target, RecordNames names) {
        return act.with(List.of(detail("slot", slot.value())))
                .with(names.selectedBy(target.selector()))
                .with(target.version().stream()
                        .map(it -> detail("versions", it))
                        .toList());
    }

    private static List<Detail> objects(List<ObjectHandle> objects) {
        return objects.isEmpty() ? List.of() : List.of(detail("objects", new AuditAction.Handles(objects)));
    }

    private static AuditAction of(KeyChange.Single change) {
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
            case KeyChange.AssignAlias it -> AuditAction.of("AssignAlias", detail("alias", it.name()));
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
            case KeyChange.SetAttributes it ->
                AuditAction.of(SET_ATTRIBUTES, RequestAuditDetails.set(Template.of(it.changes())));
            case KeyChange.Undelete it ->
                AuditAction.of("UndeleteKey")
                        .with(it.name().map(name -> detail("new_name", name)).stream()
                                .toList());
            case KeyChange.Erase _ -> AuditAction.of("PurgeKey");
            case KeyChange.MarkFetched _ -> AuditAction.of("MarkFetched");
            case KeyChange.RemoveValue _ -> AuditAction.of("DestroyKey", detail("only_value", true));
            case KeyChange.DestroyObject _ -> AuditAction.of(DESTROY_OBJECT);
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
        List<Detail> details = new ArrayList<>(objects(changed.objects()));
        if (request instanceof KeyRequest.Adding || request instanceof KeyRequest.RotateIfDue) {
            changed.key().map(Key::selectedVersion).ifPresent(newest -> {
                details.add(detail("version", newest.number()));
                details.add(detail("staged", newest.stage() == Key.Stage.STAGED));
            });
        }
        return details;
    }
}
