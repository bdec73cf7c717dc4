package io.craton.hsm.ops.route.key;

import io.craton.hsm.actors.view.ObjectSummary;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.key.RotationResource.RotationResult;
import io.craton.hsm.ops.route.token.TokenWords;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The key of one call to {@link RotationResource}. Each method validates a request, and returns what it would do.
 *
 * @param key the version that the call names
 */
record RotatedKey(NodeAccess node, TokenAccess access, ObjectSummary key, Key whole) {

    private static final long DEFAULT_OVERLAP_MILLIS = TimeUnit.DAYS.toMillis(7);

    /** A key has a limited number of versions, and shorter intervals would soon use them up. */
    private static final long MIN_INTERVAL_MILLIS = TimeUnit.HOURS.toMillis(1);

    /** The attributes in which every new version differs. */
    private static final List<AttributeType> UNIQUE = List.of(
            AttributeType.ID,
            AttributeType.UNIQUE_ID,
            AttributeType.PUBLIC_KEY_INFO,
            AttributeType.MODULUS,
            AttributeType.CHECK_VALUE,
            AttributeType.VENDOR_KEY_VERSION);

    /** @param words for approvers */
    record Step(String words, Supplier<RouteResult<RotationResult>> action) {}

    RouteResult<Step> rotate(RotationResource.RotateRequest request) {
        List<String> losing = losing(key.attributes(), anySuccessor());
        Staging staging = request.stage() == null
                ? losing.isEmpty() ? Staging.IF_NEEDED : Staging.ALWAYS
                : request.stage() ? Staging.ALWAYS : Staging.NEVER;
        String how = switch (staging) {
            case ALWAYS -> "Stage the next version of ";
            case IF_NEEDED -> "Rotate ";
            case NEVER -> "Rotate, without staging, ";
        };
        return overlap(request.overlap())
                .then(overlap -> RouteResult.of(new Step(
                        how + name() + (staging == Staging.ALWAYS ? "" : withOverlap(overlap)),
                        () -> access.askAboutKeys(_ -> new KeyRequest.Rotate(
                                        access.session().handle(),
                                        key.object(),
                                        whole.selectedVersion().number(),
                                        overlap,
                                        staging))
                                .then(after -> rotated(after.key().orElse(whole), losing)))));
    }

    RouteResult<Step> complete(RotationResource.CompleteRequest request) {
        Optional<Key.Version> staged = whole.inStage(Key.Stage.STAGED);
        if (staged.isEmpty()) {
            return RouteResult.refused(ProblemKind.CONFLICT, KeyRefusal.NOT_STAGED.text());
        }
        boolean force = Boolean.TRUE.equals(request.force());
        return losingAtCompletion(staged.get())
                .then(losing -> losing.isEmpty() || force
                        ? overlap(request.overlap())
                                .then(overlap -> RouteResult.of(new Step(
                                        (force ? "Force version " : "Promote version ")
                                                + staged.get().number() + " (handle "
                                                + KeyEntry.handle(staged.get().handle()) + ") of " + name()
                                                + withOverlap(overlap),
                                        () -> change(
                                                        staged.get().handle(),
                                                        new KeyChange.CompleteRotation(overlap, force))
                                                .then(after -> rotated(after, losing)))))
                        : RouteResult.refused(
                                ProblemKind.CONFLICT,
                                notGranted(losing) + " Change the grants, or force the completion."));
    }

    RouteResult<Step> schedule(RotationResource.ScheduleRequest request) {
        boolean isStaged = Boolean.TRUE.equals(request.stage());
        List<String> losing = losing(key.attributes(), anySuccessor());
        if (!losing.isEmpty() && !isStaged) {
            return RouteResult.refused(
                    ProblemKind.CONFLICT, notGranted(losing) + " Grant the key by its label, or stage each version.");
        }
        return Periods.millis("interval", request.every(), 0, MIN_INTERVAL_MILLIS, RotationSchedule.MAX_MILLIS)
                .then(every -> Periods.millis("time until the first rotation", request.first(), every, 0, every)
                        .then(first -> overlap(request.overlap())
                                .then(overlap -> RouteResult.of(new Step(
                                        (isStaged ? "Stage a new version of " : "Rotate ") + name() + " every "
                                                + Periods.text(every) + ", first after " + Periods.text(first) + ","
                                                + withOverlap(overlap),
                                        () -> change(
                                                        key.object(),
                                                        new KeyChange.SetSchedule(every, overlap, isStaged, first))
                                                .then(after -> result(
                                                        after,
                                                        "Schedule set."
                                                                + after.schedule()
                                                                        .map(it -> " The next rotation is due at "
                                                                                + Periods.time(it.dueMillis()) + ".")
                                                                        .orElse(""))))))));
    }

    RouteResult<Step> unschedule() {
        return RouteResult.of(new Step(
                "Remove the rotation schedule of " + name(),
                () -> change(key.object(), new KeyChange.RemoveSchedule())
                        .then(after -> after.schedule().isEmpty()
                                ? result(after, "The key has no rotation schedule now.")
                                : RouteResult.refused(
                                        ProblemKind.CONFLICT, "The key has just been rotated. Try again."))));
    }

    private RouteResult<Long> overlap(@Nullable String text) {
        long usual = whole.schedule().map(RotationSchedule::overlapMillis).orElse(DEFAULT_OVERLAP_MILLIS);
        return Periods.millis("overlap", text, usual, 0, RotationSchedule.MAX_MILLIS);
    }

    private String name() {
        return ObjectView.of(key).inWords();
    }

    private static String withOverlap(long millis) {
        return " with an overlap of " + Periods.text(millis);
    }

    private RouteResult<Key> change(ObjectHandle part, KeyChange change) {
        return access.askAboutKeys(scope -> new KeyRequest.Change(scope, part, change))
                .then(after -> RouteResult.of(after.key().orElse(whole)));
    }

    private Attributes anySuccessor() {
        Attributes.Builder successor = key.attributes().toBuilder();
        UNIQUE.forEach(successor::remove);
        return successor.build();
    }

    private RouteResult<List<String>> losingAtCompletion(Key.Version staged) {
        return whole.inStage(Key.Stage.CURRENT)
                .map(current -> access.object(current.handle())
                        .then(before -> access.object(staged.handle())
                                .then(after -> RouteResult.of(losing(before.attributes(), after.attributes())))))
                .orElseGet(() -> RouteResult.of(List.of()));
    }

    /** The applications that may use the first key, but not the second. */
    private List<String> losing(Attributes before, Attributes after) {
        return node.applications().stream()
                .flatMap(registry -> {
                    List<RegisteredApplication> keeping = registry.permitted(access.slot(), after);
                    return registry.permitted(access.slot(), before).stream().filter(it -> !keeping.contains(it));
                })
                .map(RegisteredApplication::name)
                .toList();
    }

    private static String notGranted(List<String> applications) {
        return "A new version has a new ID, which some grants do not cover"
                + TokenWords.clause("affected:", applications) + ".";
    }

    private RouteResult<RotationResult> rotated(Key after, List<String> losing) {
        Key.Version newest = after.versions().getLast();
        String version = "Version " + newest.number() + " (handle " + KeyEntry.handle(newest.handle()) + ")";
        String grants = losing.isEmpty() ? "" : " " + notGranted(losing);
        Optional<Key.Version> before = after.versions().stream()
                .filter(it -> it.number() < newest.number())
                .reduce((_, later) -> later);
        if (newest.stage() == Key.Stage.STAGED) {
            return result(
                    after,
                    version + " is staged, and applications still use the current version."
                            + (before.filter(it -> !it.certificates().isEmpty()).isPresent()
                                    ? " It needs a certificate."
                                    : "")
                            + (before.filter(it -> it.main().attributes().flag(AttributeType.TRUSTED))
                                            .isPresent()
                                    ? " The security officer must mark it as trusted."
                                    : "")
                            + grants
                            + " When it is ready, complete the rotation (craton-admin key rotation complete).");
        }
        return result(
                after,
                version + " is now current." + before.map(RotatedKey::fate).orElse("") + grants);
    }

    private static String fate(Key.Version previous) {
        return " Version " + previous.number()
                + previous.endMillis()
                        .filter(_ -> previous.state() == KeyState.ACTIVE)
                        .map(it -> " stays active until " + Periods.time(it))
                        .orElse(" is " + previous.state().word())
                + ".";
    }

    private RouteResult<RotationResult> result(Key after, String words) {
        VersionList.VersionEntry newest = VersionList.entry(after.versions().getLast());
        return RouteResult.of(
                new RotationResult(access.slot().value(), newest.key(), newest.version(), newest.stage(), words));
    }
}
