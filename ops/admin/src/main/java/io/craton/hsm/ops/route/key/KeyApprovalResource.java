package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.key.Key;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.keys.token.KeyWording;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.key.KeyApi;
import io.craton.hsm.ops.api.key.KeyChanged;
import io.craton.hsm.ops.api.key.TemporaryAccess;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.operator.ApprovalViews;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes keys demand approval, and asks for their use on behalf of applications. */
final class KeyApprovalResource {
    private final KeyRoutes routes;

    KeyApprovalResource(KeyRoutes routes) {
        this.routes = routes;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                routes.planned(KeyApi.REQUIRE_APPROVAL, KeyApprovalResource::require),
                routes.direct(KeyApi.REQUEST_ACCESS, KeyApprovalResource::request)
                        .creating());
    }

    private static KeyRoutes.Plan<KeyChanged> require(KeyCall<Empty> call) {
        Key key = call.key();
        SlotSet token = SlotSet.of(call.keys().slot());
        int needed = call.node().local().approvalRules().strictest(Set.of(Effect.USE), token);
        if (needed == 0) {
            // Only a rule keeps one operator from becoming both the requester and the approver.
            throw Refusal.conflict("No rule says how many approvals a use needs in this token. Set one first, with"
                    + " 'craton-admin approval require use 2'.");
        }
        return KeyRoutes.Plan.of(
                key,
                "Require approval for each use of " + KeyWording.of(key.selectedVersion()),
                () -> KeyRecords.changed(
                        call.keys().edit(key, List.of(new KeyEdit.ApprovalRequired(true))),
                        "Each use of " + call.keys().inWords(key) + " now needs " + Wording.count(needed, "approval")
                                + ". The approval rule for the effect \"use\" sets this number."));
    }

    private static ApprovalEntry request(KeyCall<TemporaryAccess> call) {
        TemporaryAccess wanted = call.request();
        Duration period = wanted.period() == null
                ? AccessTerms.DEFAULT_PERIOD
                : PeriodText.parse(wanted.period())
                        .orElseThrow(
                                () -> Refusal.malformed("The period must be a number with a unit, such as 30m or 2h."));
        AccessTerms terms = AccessTerms.inAdvance(
                        words(wanted.operations()), wanted.uses(), period, words(wanted.digests()), wanted.reason())
                .onlyWith(wanted.mechanism());
        String id = call.keys()
                .accessRequests()
                .request(call.key(), Optional.of(wanted.application()), terms)
                .id();
        return Refusals.ofApprovals(call.node(), approvals -> approvals.find(id))
                .map(ApprovalViews::entry)
                .orElseThrow(() -> Refusal.conflict("The request has ended already."));
    }

    private static List<String> words(@Nullable String text) {
        return text == null || text.isBlank() ? List.of() : List.of(text.strip().split("[,\\s]+"));
    }
}
