package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.key.ConstraintRemoval;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.KeyDetails;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.UnknownOutcome;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the constraints of keys. Like a change of state, this needs no login. */
final class KeyConstraintResource {
    private final KeyRoutes routes;

    KeyConstraintResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(routes.planned(KeyApi.REMOVE_CONSTRAINT, this::plan)
                .assessedBy(call -> KeyRoutes.impact(
                        KeyApi.REMOVE_CONSTRAINT,
                        call,
                        () -> call.request().kind().equals(ConstraintKind.APPROVAL.word()))));
    }

    static List<KeyDetails.Constraint> of(Key key) {
        return Stream.of(ConstraintKind.values())
                .flatMap(kind ->
                        kind
                                .of(key)
                                .map(it -> new KeyDetails.Constraint(kind.word(), kind.isOnWholeKey(), it))
                                .stream())
                .toList();
    }

    /** An approval holds only for the value that the approvers saw. */
    private KeyRoutes.Plan<KeyChanged> plan(KeyCall<ConstraintRemoval> call) {
        ConstraintKind kind = ConstraintKind.named(call.request().kind())
                .orElseThrow(() -> Refusal.malformed("The kind must be one of: "
                        + Stream.of(ConstraintKind.values())
                                .map(ConstraintKind::word)
                                .collect(Collectors.joining(", "))
                        + "."));
        Key key = call.key();
        String name = call.keys().inWords(key);
        String meaning = kind.of(key)
                .orElseThrow(() ->
                        Refusal.conflict(KeyWording.capitalized(name) + " has no constraint " + kind.word() + "."));
        return new KeyRoutes.Plan<>(
                token -> "Remove the constraint " + kind.word() + " from " + KeyWording.of(key.selectedVersion())
                        + " in " + token + " (" + meaning + ")",
                List.of(key.selectedVersion().handle(), meaning),
                () -> remove(call, key, kind, name));
    }

    private KeyChanged remove(KeyCall<?> call, Key key, ConstraintKind kind, String name) {
        UnknownOutcome.checkBy(
                call.api(), later -> kind.of(routes.withoutLogin(later).key()).isEmpty());
        Key after = call.keys().edit(key, List.of(kind.removal()));
        if (kind.of(after).isPresent()) {
            throw Refusal.conflict(
                    KeyWording.capitalized(name) + " is a copy. Remove the constraint from its original.");
        }
        return KeyRecords.changed(
                after,
                "Removed the constraint " + kind.word() + " from " + name + "."
                        + (kind == ConstraintKind.APPROVAL
                                ? ""
                                : " An application with the right lifecycle can set it again."));
    }
}
