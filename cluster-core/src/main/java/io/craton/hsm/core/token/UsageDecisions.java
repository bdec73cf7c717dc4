package io.craton.hsm.core.token;

import io.craton.hsm.core.usage.UsageReport;

/** The decisions that change a token's key statistics. */
final class UsageDecisions {
    private UsageDecisions() {}

    static Decision<TokenEvent> report(TokenState state, UsageReport report) {
        return state.identity().isEmpty() || state.usage().has(report)
                ? Decision.unchanged()
                : Decision.accepted(new TokenEvent.UsesReported(report), Result.NOTHING);
    }
}
