package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.NameRules;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.VersionLabels;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.RenameRequest;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.key.KeyRoutes.Plan;
import io.craton.hsm.ops.route.token.TokenWording;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Renames keys. Grants select keys by their labels, so a rename must not give a key to an application. */
final class RenameResource {
    private final KeyRoutes routes;

    RenameResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(routes.planned(KeyApi.RENAME, call -> rename(routes.asUser(call))));
    }

    private static Plan<KeyChanged> rename(KeyCall<RenameRequest> call) {
        String name = call.request().label();
        NameRules.check(name);
        Key found = call.key();
        Key key = found.selecting(found.current());
        if (key.isVacant()) {
            throw Refusal.conflict(
                    "This is an alias or a key that waits for its import. Manage it through the AWS API.");
        }
        SortedSet<String> gaining = new TreeSet<>();
        SortedSet<String> losing = new TreeSet<>();
        for (Key.Version version : key.versions()) {
            Attributes before = call.keys().details(version).attributes();
            Attributes after = VersionLabels.renamed(before, key.name(), name);
            gaining.addAll(call.keys().grants().losing(call.keys().slot(), after, before));
            losing.addAll(call.keys().grants().losing(call.keys().slot(), before, after));
        }
        if (!gaining.isEmpty()) {
            throw Refusal.conflict("The new name would give applications further rights on the key"
                    + TokenWording.clause("affected:", List.copyOf(gaining))
                    + ". Grant them the key under its present name first, or choose another name.");
        }
        String loss = TokenWording.clause("access ends for", List.copyOf(losing));
        if (!losing.isEmpty() && !KeyCall.isSet(call.request().force())) {
            throw Refusal.conflict("Some grants do not cover the new name" + loss
                            + ". Grant the new name first, or force the rename.")
                    .because(Problem.Cause.ACCESS_WOULD_END);
        }
        String done = "Renamed " + call.keys().inWords(key) + " to " + Wording.quote(name) + loss + "."
                + key.permanentName()
                        .map(it -> " Its AWS key ID and ARN stay the same.")
                        .orElse(" Programs and AWS ARNs must use the new name.");
        return new Plan<>(
                token ->
                        "Rename " + KeyWording.of(key.current()) + " in " + token + " to " + Wording.quote(name) + loss,
                key.id(),
                () -> KeyRecords.changed(call.keys().rename(key, name), done));
    }
}
