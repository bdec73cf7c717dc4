package io.craton.hsm.core.leader;

import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import java.util.ArrayList;
import java.util.List;

/** An event with its effect. The checks before a write, and the write itself, share it, because applying is costly. */
public record AppliedEvent(TokenState before, TokenEvent event, TokenState after) {
    /** The events of a decision in their order; none unless it is accepted. */
    static List<AppliedEvent> of(TokenState state, Decision<TokenEvent> decision) {
        List<AppliedEvent> applied = new ArrayList<>();
        if (decision instanceof Decision.Accepted<TokenEvent> accepted) {
            for (TokenEvent event : accepted.events()) {
                TokenState before =
                        applied.isEmpty() ? state : applied.getLast().after();
                applied.add(new AppliedEvent(before, event, TokenMachine.evolve(before, event)));
            }
        }
        return applied;
    }
}
