package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.key.Key;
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
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Shows and changes the states of keys. It needs no login, so a key can be suspended without the PIN. */
final class KeyStateResource {
    private static final List<Warning> SEE_SHOW = restricted("To see whether it works now, run \"key show\".");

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
                found.map(it -> KeyRecords.availability(call.keys(), it.selectedVersion()))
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
        String all = isForAll(call) ? "all versions of " : "";
        List<String> basis = covered(call, key, to).stream()
                .map(it -> it.selected() + "@"
                        + (to == KeyState.ACTIVE ? it.selectedVersion().changedMillis() : 0))
                .toList();
        return call.summary(token -> verb + all + KeyWording.of(key.selectedVersion()) + " in " + token + how
                        + ", because " + reason)
                .basedOn(basis)
                .decidedByBasis();
    }

    private static boolean isForAll(KeyCall<StateRequest> call) {
        return KeyCall.isSet(call.request().allVersions());
    }

    /** The key once for each version that the request changes. If none can change, the token says why. */
    private static List<Key> covered(KeyCall<StateRequest> call, Key key, KeyState to) {
        List<Key> all = key.versions().stream()
                .filter(it -> {
                    KeyState from = it.stateIfEnabled(call.keys().time().millis());
                    return isForAll(call) && (from.mayBecome(to) || (from == to && to != KeyState.ACTIVE));
                })
                .map(key::selecting)
                .toList();
        return all.isEmpty() ? List.of(key) : all;
    }

    private static Key target(KeyCall<StateRequest> call) {
        KeyStateChanges.checkReason(call.request().reason());
        if (call.selector() instanceof KeySelector.WithHandle(ObjectHandle handle)
                && !call.keys().states().status(handle).exists()) {
            throw new Refusal(ProblemKind.NOT_FOUND, "This key has been destroyed.");
        }
        return call.key();
    }

    private StateChanged change(KeyCall<StateRequest> call, Key key, KeyState to) {
        String name = KeyWording.capitalized(call.keys().inWords(key));
        List<Key> covered = covered(call, key, to);
        UnknownOutcome.checkBy(call.api(), later -> {
            KeyStateChanges states = routes.withoutLogin(later).keys().states();
            return covered.stream()
                    .allMatch(it -> states.status(it.selected())
                            .record()
                            .last()
                            .filter(last -> last.to() == to)
                            .isPresent());
        });
        List<ObjectHandle> changed = new ArrayList<>();
        for (Key version : covered) {
            changed.addAll(call.keys().states().set(version, to, call.request().reason()));
        }
        List<Warning> obstacles = to == KeyState.ACTIVE ? obstacles(call, covered) : List.of();
        List<Warning> warnings = new ArrayList<>(obstacles);
        // Nobody must believe that a key has stopped while a version still works.
        if (to != KeyState.ACTIVE && !isForAll(call)) {
            warnings.addAll(KeyRecords.otherActiveVersions(key));
        }
        if (key.selectedVersion().state() == KeyState.DISABLED) {
            warnings.addAll(restricted("It stays disabled; see \"key enable\"."));
        }
        return new StateChanged(
                to,
                changed.stream().map(KeyWording::handle).collect(Collectors.joining(",")),
                warnings,
                name + (obstacles.isEmpty() ? " is " + to.word() : " was activated") + " on all nodes"
                        + (isForAll(call) ? inVersions(covered) : "") + "." + Warning.text(warnings));
    }

    private static List<Warning> restricted(String words) {
        return List.of(new Warning(Warning.Code.STILL_RESTRICTED, words));
    }

    /** What still stops the selected versions after a change. */
    private static List<Warning> obstacles(KeyCall<StateRequest> call, List<Key> changed) {
        try {
            for (Key version : changed.reversed()) {
                Key.Version fresh = call.keys()
                        .find(new KeySelector.WithHandle(version.selected()))
                        .selectedVersion();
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

    private static String inVersions(List<Key> covered) {
        List<String> numbers = covered.stream()
                .map(it -> Integer.toString(it.selectedVersion().number()))
                .toList();
        return (numbers.size() == 1 ? ", in version " : ", in versions ") + KeyWording.list(numbers);
    }
}
