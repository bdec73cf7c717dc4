package io.craton.hsm.actors.journal;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;

/** Where the events of a token are stored. */
public final class TokenJournal {
    private TokenJournal() {}

    /** The persistence id of the token in {@code slot}. */
    public static String persistenceId(Consensus consensus, SlotId slot, int group) {
        return consensus.residentId(group, "token-" + slot.value());
    }

    /** The state of a token in this node's replica. It may be stale. */
    public static TokenState inReplica(Consensus consensus, SlotId slot) {
        TokenState state = TokenState.blank(slot);
        for (Object persisted : consensus.history(persistenceId(consensus, slot, consensus.groupOf(slot)))) {
            state = persisted instanceof TokenState snapshot
                    ? snapshot
                    : TokenMachine.evolve(state, (TokenEvent) persisted);
        }
        return state;
    }
}
