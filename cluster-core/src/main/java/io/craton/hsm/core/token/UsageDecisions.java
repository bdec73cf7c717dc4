package io.craton.hsm.core.token;

import io.craton.hsm.core.usage.UsageReport;
import io.craton.hsm.core.usage.UserAndTime;
import java.util.ArrayList;
import java.util.List;

/** The decisions that change a token's key statistics. */
final class UsageDecisions {
    private UsageDecisions() {}

    /** Adds the creator to a decision that creates objects. */
    static Decision<TokenEvent> attributed(Decision<TokenEvent> creation, UserAndTime by) {
        if (creation instanceof Decision.Accepted<TokenEvent>(List<TokenEvent> events, Result.Objects created)) {
            List<TokenEvent> all = new ArrayList<>(events);
            all.add(new TokenEvent.ObjectsAttributed(created.handles(), by));
            return new Decision.Accepted<>(List.copyOf(all), created);
        }
        return creation;
    }

    static Decision<TokenEvent> report(TokenState state, UsageReport report) {
        return state.identity().isEmpty() || state.usage().has(report)
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.UsesReported(report), Result.NOTHING);
    }
}
