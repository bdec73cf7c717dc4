package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyChangeResult;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.key.KeySelector;
import io.craton.hsm.core.lifecycle.KeyHold;
import io.craton.hsm.core.lifecycle.KeyState;
import io.craton.hsm.core.lifecycle.KeyStatus;
import io.craton.hsm.keys.lifecycle.KeyStateChanges;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Warning;
import io.craton.hsm.ops.api.key.AvailabilityView;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyStateView;
import io.craton.hsm.ops.api.key.StateChanged;
import io.craton.hsm.ops.api.key.StateRequest;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.UnknownOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Shows and changes the states of keys. It needs no login, so a key can be suspended without the PIN. */
final class KeyStateResource {
    private static final List<Warning> SEE_SHOW = restricted("To see whether it works now, run \"key show\".");

    private static final int MAX_NAMED = 10;

    private final KeyRoutes routes;

    KeyStateResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.direct(KeyApi.SHOW_STATE, KeyStateResource::show),
                route(KeyApi.SUSPEND, KeyState.SUSPENDED, "Suspend ", ""),
                route(KeyApi.ACTIVATE, KeyState.ACTIVE, "Activate ", ""),
                route(KeyApi.DEACTIVATE, KeyState.DEACTIVATED, "Deactivate ", " permanently"),
                route(KeyApi.COMPROMISE, KeyState.COMPROMISED, "Mark ", " as compromised permanently"),
                holdRoute(KeyApi.DISABLE, true),
                holdRoute(KeyApi.ENABLE, false));
    }

    private Route<StateRequest, StateChanged> holdRoute(
            Endpoint<StateRequest, StateChanged> endpoint, boolean disables) {
        return route(
                endpoint,
                (call, key) -> call.summary(token -> (disables ? "Disable" : "Enable") + " all versions of "
                                + KeyWording.of(key.selectedVersion()) + " in " + token + ", because "
                                + Wording.quote(call.request().reason()))
                        .basedOn(key.id() + "@"
                                + (disables
                                        ? 0
                                        : key.versions().stream()
                                                .mapToLong(it ->
                                                        it.status().record().timesDisabled())
                                                .sum()))
                        .decidedByBasis(),
                (call, key) -> setHold(call, key, disables));
    }

    private StateChanged setHold(KeyCall<StateRequest> call, Key key, boolean disables) {
        UnknownOutcome.checkBy(call.api(), later -> {
            List<KeyHold> holds = routes.withoutLogin(later)
                    .keys()
                    .states()
                    .status(key.current().handle())
                    .record()
                    .holds();
            return disables ? holds.contains(KeyHold.OPERATOR) : holds.stream().noneMatch(KeyHold.OPERATOR::lifts);
        });
        Key changed = call.keys().states().setHold(key, KeyHold.OPERATOR, disables);
        List<Warning> obstacles = disables ? List.of() : obstacles(call, List.of(changed));
        List<Warning> warnings = new ArrayList<>(obstacles);
        if (changed.isSoftDeleted()) {
            warnings.add(new Warning(
                    Warning.Code.DELETION_SCHEDULED, "It is waiting for its deletion; see \"key deletion cancel\"."));
        }
        return new StateChanged(
                changed.state(),
                KeyWording.handle(key.current().handle()),
                warnings,
                KeyWording.capitalized(call.keys().inWords(key))
                        + (obstacles.isEmpty()
                                ? " is " + changed.selectedVersion().state().word()
                                : " was enabled")
                        + " on all nodes"
                        + (disables ? ", in all versions." : ".")
                        + Warning.text(warnings));
    }

    private static KeyStateView show(KeyCall<Empty> call) {
        ObjectHandle key = call.selector() instanceof KeySelector.WithHandle(ObjectHandle handle)
                ? handle
                : call.key().selected();
        KeyStatus status = call.keys().states().status(key);
        Optional<Key> found = call.keys().lookUp(new KeySelector.WithHandle(key));
        String name = found.map(call.keys()::inWords)
                .orElseGet(() -> "the destroyed key with handle " + KeyWording.handle(key) + " in token "
                        + Wording.quote(call.keys().tokenLabel()));
        return KeyRecords.state(
                key,
                status,
                found.map(it -> KeyRecords.availability(call.keys(), it, it.selectedVersion()))
                        .orElse(null),
                call.keys().time().millis(),
                name);
    }

    /**
     * An approval holds only for the recorded state that the requester saw, so it cannot end a later suspension. The
     * name of a private key can be unreadable by the time of the last approval.
     */
    private Route<StateRequest, StateChanged> route(
            Endpoint<StateRequest, StateChanged> endpoint, KeyState to, String verb, String how) {
        return route(endpoint, (call, key) -> summary(call, key, to, verb, how), (call, key) -> change(call, key, to));
    }

    private Route<StateRequest, StateChanged> route(
            Endpoint<StateRequest, StateChanged> endpoint,
            BiFunction<KeyCall<StateRequest>, Key, ChangeSummary> summary,
            BiFunction<KeyCall<StateRequest>, Key, StateChanged> change) {
        return routes.direct(endpoint, call -> {
                    Key key = target(call);
                    call.requireAsApproved(() -> summary.apply(call, key));
                    return change.apply(call, key);
                })
                .describedBy(api -> {
                    KeyCall<StateRequest> call = routes.open(endpoint, api);
                    return summary.apply(call, target(call));
                });
    }

    private static ChangeSummary summary(KeyCall<StateRequest> call, Key key, KeyState to, String verb, String how) {
        String reason = Wording.quote(call.request().reason());
        boolean isForAll = isForAll(call, key);
        String what = isForAll
                ? "all versions of " + KeyWording.of(key.current())
                : "version " + key.selectedVersion().number() + " of " + KeyWording.of(key.current());
        long seenMillis = isForAll
                ? KeyStateChanges.lastChangeMillis(key)
                : key.selectedVersion().changedMillis();
        // A rotation does not outdate the approval to stop a key.
        return call.summary(token -> verb + what + " in " + token + how + ", because " + reason)
                .basedOn((isForAll
                                ? "key " + key.id()
                                : "version " + key.selectedVersion().handle()) + "@"
                        + (to == KeyState.ACTIVE ? seenMillis : 0))
                .decidedByBasis();
    }

    /** A handle or an ID stands for its whole key, because its holder may not know that the key was rotated. */
    private static boolean isForAll(KeyCall<StateRequest> call, Key key) {
        boolean namesVersion = call.selector() instanceof KeySelector.Named
                && key.selectedVersion().number() != key.current().number();
        return Objects.requireNonNullElse(call.request().allVersions(), !namesVersion);
    }

    private static Key target(KeyCall<StateRequest> call) {
        KeyStateChanges.checkReason(call.request().reason());
        try {
            return call.key();
        } catch (Refusal refusal) {
            if (refusal.is(KeyRefusal.NO_SUCH_KEY)
                    && call.selector() instanceof KeySelector.WithHandle(ObjectHandle handle)
                    && !call.keys().states().status(handle).exists()) {
                throw new Refusal(ProblemKind.NOT_FOUND, "This key has been destroyed.");
            }
            throw refusal;
        }
    }

    private StateChanged change(KeyCall<StateRequest> call, Key key, KeyState to) {
        return isForAll(call, key) ? changeAllVersions(call, key, to) : changeVersion(call, key, to);
    }

    private StateChanged changeVersion(KeyCall<StateRequest> call, Key key, KeyState to) {
        String name = call.keys().inWords(key);
        UnknownOutcome.checkBy(
                call.api(),
                later -> wasSetTo(to, routes.withoutLogin(later).keys().states().status(key.selected())));
        KeyChangeResult result =
                call.keys().states().set(key, to, call.request().reason());
        Key after = result.key().orElse(key);
        // Nobody must believe that a key has stopped while a version still works.
        List<Warning> warnings = to == KeyState.ACTIVE ? List.of() : KeyRecords.otherActiveVersions(after);
        return changed(call, name, after, List.of(after.selectedVersion()), to, result.objects(), warnings);
    }

    private StateChanged changeAllVersions(KeyCall<StateRequest> call, Key key, KeyState to) {
        String name = call.keys().inWords(key.selecting(key.current()));
        UnknownOutcome.checkBy(
                call.api(), later -> isInState(routes.withoutLogin(later).keys().find(key.selected()), to));
        KeyChangeResult result =
                call.keys().states().setOfAllVersions(key, to, call.request().reason());
        Key after = result.key().orElse(key);
        Set<ObjectHandle> objects = Set.copyOf(result.objects());
        List<Key.Version> covered = after.versions().stream()
                .filter(it -> objects.contains(it.handle()))
                .toList();
        return changed(call, name, after, covered, to, result.objects(), List.of());
    }

    private static boolean wasSetTo(KeyState to, KeyStatus status) {
        return status.record().last().filter(last -> last.to() == to).isPresent();
    }

    /** Whether a version has got the state, and no other one still could. */
    private static boolean isInState(Key key, KeyState to) {
        return key.versions().stream().anyMatch(it -> wasSetTo(to, it.status()))
                && key.versions().stream()
                        .noneMatch(
                                it -> it.status().record().state().mayBecome(to) && it.state() != KeyState.DEACTIVATED);
    }

    private static StateChanged changed(
            KeyCall<StateRequest> call,
            String name,
            Key key,
            List<Key.Version> covered,
            KeyState to,
            List<ObjectHandle> objects,
            List<Warning> more) {
        // A previous version whose overlap has ended is no surprise.
        List<Key> expected = covered.stream()
                .filter(it ->
                        covered.size() == 1 || it.stage() != Key.Stage.PREVIOUS || it.state() != KeyState.DEACTIVATED)
                .map(key::selecting)
                .toList();
        List<Warning> obstacles = to == KeyState.ACTIVE ? obstacles(call, expected) : List.of();
        List<Warning> warnings = new ArrayList<>(obstacles);
        warnings.addAll(more);
        if (key.selectedVersion().state() == KeyState.DISABLED) {
            warnings.addAll(restricted("It stays disabled; see \"key enable\"."));
        }
        return new StateChanged(
                to,
                objects.stream().map(KeyWording::handle).collect(Collectors.joining(",")),
                warnings,
                KeyWording.capitalized(name) + (obstacles.isEmpty() ? " is " + to.word() : " was activated")
                        + " on all nodes" + inVersions(key, covered) + "."
                        + (to == KeyState.COMPROMISED ? sameValue(key, objects) : "") + Warning.text(warnings));
    }

    private static String sameValue(Key key, List<ObjectHandle> changed) {
        if (key.current().main().attributes().objectClass().isEmpty()) {
            return " The token could not look for keys with the same value, because nobody is logged in. Repeat this with its PIN.";
        }
        List<String> others = changed.stream()
                .filter(Predicate.not(Set.copyOf(key.handles())::contains))
                .map(KeyWording::handle)
                .toList();
        return others.isEmpty()
                ? ""
                : " So are its copies and other keys with its value: " + Wording.count(others.size(), "object")
                        + (others.size() > MAX_NAMED ? ", including" : ", with")
                        + (others.size() == 1 ? " the handle " : " the handles ")
                        + KeyWording.list(others.stream().limit(MAX_NAMED).toList()) + "."
                        + (changed.size() < KeyChange.SetState.MAX_COVERED
                                ? ""
                                : " There may be more. Repeat this to reach them.");
    }

    private static List<Warning> restricted(String words) {
        return List.of(new Warning(Warning.Code.STILL_RESTRICTED, words));
    }

    /** What still stops the selected versions after a change. */
    private static List<Warning> obstacles(KeyCall<StateRequest> call, List<Key> changed) {
        try {
            for (Key version : changed.reversed()) {
                Key.Version fresh = version.selectedVersion();
                AvailabilityView now = KeyRecords.availability(call.keys(), fresh);
                if (!now.reasons().isEmpty()) {
                    return restricted("But " + (changed.size() == 1 ? "it" : "version " + fresh.number()) + " is "
                            + (now.level().equals(AvailabilityView.UNKNOWN) || now.matches("enabled")
                                    ? "still restricted (" + String.join(", ", now.reasons()) + ")"
                                    : "still " + now.inWords())
                            + ". " + now.explanation());
                }
                if (!now.unrestricted()) {
                    return SEE_SHOW;
                }
            }
            return List.of();
        } catch (Refusal _) {
            // The change has been made, so the request must not fail.
            return SEE_SHOW;
        }
    }

    private static String inVersions(Key key, List<Key.Version> covered) {
        if (covered.size() == key.versions().size()) {
            return covered.size() == 1 ? "" : ", in all versions";
        }
        List<String> numbers =
                covered.stream().map(it -> Integer.toString(it.number())).toList();
        return (numbers.size() == 1 ? ", in version " : ", in versions ") + KeyWording.list(numbers);
    }
}
