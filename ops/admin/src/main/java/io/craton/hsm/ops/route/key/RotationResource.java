package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeyTarget;
import io.craton.hsm.core.key.Overlap;
import io.craton.hsm.core.key.RotationSchedule;
import io.craton.hsm.core.key.Staging;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.StateChange;
import io.craton.hsm.keys.KeyDescription;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.KeyRotation;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.keys.token.TokenObject;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.Rotations;
import io.craton.hsm.ops.api.key.VersionList;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import io.craton.hsm.ops.route.token.TokenWording;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the versions of keys, rotates them, and manages their rotation schedules. */
final class RotationResource {
    private static final Duration MAX_PERIOD = Duration.ofMillis(RotationSchedule.MAX_MILLIS);

    /** The applications that a warning names. */
    private static final int MAX_NAMED = 5;

    private final KeyRoutes routes;

    RotationResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.VERSIONS, RotationResource::versions),
                routes.planned(KeyApi.ROTATE, call -> rotate(routes.asUser(call))),
                routes.planned(KeyApi.COMPLETE_ROTATION, call -> complete(routes.asUser(call))),
                routes.planned(KeyApi.UNDO_ROTATION, call -> undo(routes.asUser(call))),
                routes.planned(KeyApi.SCHEDULE_ROTATION, call -> schedule(routes.asUser(call))),
                routes.planned(KeyApi.UNSCHEDULE_ROTATION, call -> unschedule(routes.asUser(call))));
    }

    private static VersionList versions(KeyCall<Empty> call) {
        Key key = call.key();
        return new VersionList(
                key.versions().stream().map(it -> entry(call.keys(), it)).toList(),
                key.schedule()
                        .map(it -> new VersionList.ScheduleEntry(
                                PeriodText.of(it.everyMillis()),
                                PeriodText.of(it.overlapMillis()),
                                it.isStaged(),
                                Periods.instant(it.dueMillis())))
                        .orElse(null),
                warning(call, key).orElse(null));
    }

    private static VersionList.VersionEntry entry(KeyService keys, Key.Version version) {
        return new VersionList.VersionEntry(
                version.number(),
                KeyWording.handle(version.handle()),
                version.label(),
                version.id().toHex(),
                version.stage(),
                version.state(),
                KeyRecords.availability(keys, version),
                !version.certificates().isEmpty(),
                version.totals().created().map(KeyRecords::time).orElse(null),
                activeUntil(version).orElse(null),
                version.totals().used().map(it -> KeyRecords.time(it.last())).orElse(null));
    }

    private static Optional<Instant> activeUntil(Key.Version version) {
        return version.endMillis()
                .filter(_ -> version.state() == KeyState.ACTIVE)
                .map(Periods::instant);
    }

    /** A PKCS#11 ciphertext does not say which version made it, so the application has to know. */
    private static Optional<Warning> warning(KeyCall<?> call, Key key) {
        Key.Version current = key.current();
        List<String> applications = new KeyDescription(current).recoversData()
                ? KeyRecords.users(call.histories(current)).stream()
                        .map(count -> count.last().user())
                        .filter(user -> !user.isOperator())
                        .limit(MAX_NAMED)
                        .map(user -> Wording.quote(user.name()))
                        .toList()
                : List.of();
        return applications.isEmpty()
                ? Optional.empty()
                : Optional.of(new Warning(
                        Warning.Code.OLD_VERSION_IN_USE,
                        "Warning: applications use " + KeyWording.of(current) + " ("
                                + KeyWording.list(applications)
                                + "). After a rotation, a PKCS#11 program that finds the key by its"
                                + " label alone gets the new version, and cannot decrypt, unwrap or derive its existing data."
                                + " It must also give the ID of the old version, or use the label "
                                + Wording.quote(key.name() + ".v" + current.number())
                                + ". A KMIP product that locates the key by its name gets the new version too."
                                + " Programs that use the other interfaces still decrypt their data."));
    }

    private static Plan<Rotations.Result> rotate(KeyCall<Rotations.Rotate> call) {
        Key key = call.key();
        return rotation(
                call,
                key,
                call.request(),
                (overlap, staging) -> call.keys().rotation().rotate(key, overlap, staging));
    }

    /** @param change adds the version, given the overlap */
    static Plan<Rotations.Result> rotation(
            KeyCall<?> call, Key key, Rotations.Rotate terms, BiFunction<Overlap, Staging, Key> change) {
        Overlap overlap = overlap(key, terms.overlap());
        List<String> losing = losingNextVersion(call, key);
        Boolean stage = terms.stage();
        Staging staging = stage == null ? Staging.IF_NEEDED : stage ? Staging.ALWAYS : Staging.NEVER;
        String words = staging == Staging.NEVER
                ? "Rotate, without staging, " + name(key) + withOverlap(overlap)
                : staging == Staging.ALWAYS || !losing.isEmpty()
                        ? "Stage the next version of " + name(key)
                        : "Rotate " + name(key) + withOverlap(overlap);
        return Plan.of(key, words, () -> rotated(call, key, losing, () -> change.apply(overlap, staging)));
    }

    private static Plan<Rotations.Result> complete(KeyCall<Rotations.Complete> call) {
        Key key = call.key();
        Key.Version staged = KeyRotation.staged(key);
        boolean force = KeyCall.isSet(call.request().force());
        List<String> losing = losing(call, key.current(), staged);
        if (!losing.isEmpty() && !force) {
            throw Refusal.conflict(notGranted(losing) + " Change the grants, or force the completion.")
                    .because(Problem.Cause.ACCESS_WOULD_END);
        }
        Overlap overlap = overlap(key, call.request().overlap());
        return new Plan<>(
                token -> (force ? "Force version " : "Promote version ") + staged.number() + " of " + name(key)
                        + withOverlap(overlap) + " in " + token,
                staged.handle(),
                () -> rotated(call, key, losing, () -> call.keys().rotation().complete(key, overlap, force)));
    }

    private static Plan<Rotations.Result> undo(KeyCall<Rotations.Undo> call) {
        Key key = call.key();
        Key.Version newer = key.current();
        Key.Version previous = KeyRotation.predecessor(key);
        List<String> losing = losing(call, newer, previous);
        String loss = TokenWording.clause("access ends for", losing);
        if (!losing.isEmpty() && !KeyCall.isSet(call.request().force())) {
            throw Refusal.conflict("Some grants do not cover version " + previous.number() + loss
                            + ". Change the grants, or force the change.")
                    .because(Problem.Cause.ACCESS_WOULD_END);
        }
        Overlap overlap = overlap(key, call.request().overlap());
        String versions = "version " + previous.number() + " of the key " + Wording.quote(key.name());
        return new Plan<>(
                token -> "Return from version " + newer.number() + " to " + versions + withOverlap(overlap) + " in "
                        + token + loss,
                List.of(previous.handle(), newer.handle()),
                () -> {
                    Key after = call.keys().rotation().undo(key, overlap);
                    return result(
                            call,
                            after,
                            KeyWording.capitalized(versions) + " is current again" + loss + "."
                                    + after.version(newer.number())
                                            .map(RotationResource::fate)
                                            .orElse("") + " It can still verify, decrypt and unwrap.");
                });
    }

    private static Plan<Rotations.Result> schedule(KeyCall<Rotations.Schedule> call) {
        Key key = call.key();
        KeyChange.SetSchedule change = schedule(call, key, call.request());
        String words = (change.isStaged() ? "Stage a new version of " : "Rotate ") + name(key) + periods(change);
        return Plan.of(key, words, () -> {
            String done = "Schedule set for " + call.keys().inWords(key) + ".";
            Key after = call.keys().changed(KeyTarget.of(key), change);
            return result(
                    call,
                    after,
                    done
                            + after.schedule()
                                    .map(it -> " The next rotation is due at " + Periods.time(it.dueMillis()) + ".")
                                    .orElse(""));
        });
    }

    static KeyChange.SetSchedule schedule(KeyCall<?> call, Key key, Rotations.Schedule request) {
        List<String> losing = losingNextVersion(call, key);
        if (!losing.isEmpty() && !KeyCall.isSet(request.stage())) {
            throw Refusal.conflict(notGranted(losing) + " Grant the key by its label, or stage each version.");
        }
        return schedule(request, key.defaultOverlap());
    }

    static KeyChange.SetSchedule schedule(Rotations.Schedule request, Overlap defaultOverlap) {
        Duration every = Periods.parse("interval", request.every(), RotationSchedule.MIN_INTERVAL, MAX_PERIOD);
        Duration first = request.first() == null
                ? every
                : Periods.parse("time until the first rotation", request.first(), Duration.ZERO, every);
        Overlap overlap = overlap(request.overlap(), defaultOverlap);
        return new KeyChange.SetSchedule(
                every.toMillis(),
                overlap.millis(),
                overlap.isChosen(),
                KeyCall.isSet(request.stage()),
                first.toMillis());
    }

    /** As a clause about a key. */
    static String inWords(KeyChange.SetSchedule schedule) {
        return (schedule.isStaged() ? "stage a new version" : "rotate it") + periods(schedule);
    }

    private static String periods(KeyChange.SetSchedule schedule) {
        return " every " + PeriodText.of(schedule.everyMillis()) + ", first after "
                + PeriodText.of(schedule.firstMillis()) + ","
                + withOverlap(Overlap.of(Duration.ofMillis(schedule.overlapMillis())));
    }

    private static Plan<Rotations.Result> unschedule(KeyCall<Empty> call) {
        Key key = call.key();
        String done = KeyWording.capitalized(call.keys().inWords(key)) + " has no rotation schedule now.";
        return Plan.of(
                key,
                "Remove the rotation schedule of " + name(key),
                () -> result(call, call.keys().rotation().unschedule(key), done));
    }

    private static List<String> losingNextVersion(KeyCall<?> call, Key key) {
        return call.keys().grants().losingNextVersion(call.keys().slot(), key);
    }

    private static List<String> losing(KeyCall<?> call, Key.Version current, Key.Version next) {
        KeyService keys = call.keys();
        return keys.grants()
                .losing(
                        keys.slot(),
                        keys.object(current.handle()).attributes(),
                        keys.object(next.handle()).attributes());
    }

    private static Overlap overlap(Key key, @Nullable String text) {
        return overlap(text, key.defaultOverlap());
    }

    private static Overlap overlap(@Nullable String text, Overlap fallback) {
        return text == null ? fallback : Overlap.of(Periods.parse("overlap", text, Duration.ZERO, MAX_PERIOD));
    }

    private static String name(Key key) {
        return TokenObject.of(key.selectedVersion().main()).inWords();
    }

    private static String withOverlap(Overlap overlap) {
        return " with an overlap of " + PeriodText.of(overlap.millis());
    }

    private static String notGranted(List<String> applications) {
        return "A new version has a new ID, which some grants do not cover"
                + TokenWording.clause("affected:", applications) + ".";
    }

    private static Rotations.Result rotated(KeyCall<?> call, Key before, List<String> losing, Supplier<Key> change) {
        String name = " of the key " + Wording.quote(before.name()) + " in token "
                + Wording.quote(call.keys().tokenLabel());
        Optional<Warning> inUse = warning(call, before);
        Key after = namingTheState(before, change);
        List<Key.Version> versions = after.versions();
        Key.Version newest = versions.getLast();
        // A repeated request has read the key after its own rotation.
        int replaced = before.current().number();
        Optional<Key.Version> previous = replaced < newest.number() ? after.version(replaced) : after.predecessor();
        List<Warning> warnings = new ArrayList<>();
        if (!losing.isEmpty()) {
            warnings.add(new Warning(Warning.Code.ACCESS_LOST, notGranted(losing)));
        }
        after.deletion()
                .ifPresent(it -> warnings.add(new Warning(
                        Warning.Code.DELETION_SCHEDULED,
                        "All versions will be destroyed at " + Periods.time(it.dueMillis())
                                + ", unless you cancel the deletion.")));
        String fate = newest.stage() == Key.Stage.STAGED
                ? " is staged, and applications still use the current version."
                        + previous.map(RotationResource::needs).orElse("")
                        + " When it is ready, complete the rotation (craton-admin key rotation complete)."
                : " is now current." + previous.map(RotationResource::fate).orElse("");
        String words = "Version " + newest.number() + name + fate + Warning.text(warnings);
        inUse.ifPresent(warnings::add);
        return result(call, after, words, warnings);
    }

    /** The token's refusal does not say which version is in which state. */
    private static Key namingTheState(Key key, Supplier<Key> change) {
        try {
            return change.get();
        } catch (Refusal refusal) {
            throw key.versions().stream()
                    .filter(_ -> refusal.is(KeyRefusal.WRONG_STATE))
                    .filter(it -> it.stage() != Key.Stage.PREVIOUS)
                    .filter(it -> it.state() == KeyState.SUSPENDED || it.state() == KeyState.PRE_ACTIVE)
                    .findFirst()
                    .map(
                            it -> Refusal.of(
                                    KeyRefusal.WRONG_STATE.fault(),
                                    KeyWording.capitalized(KeyWording.of(it)) + " is "
                                            + it.state().word()
                                            + ", which prevents the rotation. To activate it, use 'craton-admin key activate'."))
                    .orElse(refusal);
        }
    }

    /** What the successor of this version must get before it can replace it. */
    private static String needs(Key.Version current) {
        boolean lacksId = current.id().isEmpty();
        return (current.certificates().isEmpty() ? "" : " It needs a certificate.")
                + (lacksId ? " The current version has no ID, so programs could not find it for their old data." : "")
                + (TokenObject.of(current.main()).isTrusted() ? " The security officer must mark it as trusted." : "");
    }

    private static String fate(Key.Version previous) {
        return " Version " + previous.number()
                + activeUntil(previous)
                        .map(it -> " stays active until " + it
                                + (previous.status()
                                                .record()
                                                .scheduledEnd()
                                                .filter(StateChange::isPostponable)
                                                .isPresent()
                                        ? ", or longer while it signs or encrypts"
                                        : ""))
                        .orElse(" is " + previous.state().word())
                + ".";
    }

    static Rotations.Result result(KeyCall<?> call, Key after, String words) {
        return result(call, after, words, List.of());
    }

    private static Rotations.Result result(KeyCall<?> call, Key after, String words, List<Warning> warnings) {
        Key.Version newest = after.versions().getLast();
        return new Rotations.Result(
                call.keys().slot().value(),
                KeyWording.handle(newest.handle()),
                newest.number(),
                newest.stage(),
                warnings,
                words);
    }
}
