package io.craton.hsm.actors.journal;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.codec.TokenRecords;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.table.PinnedHistory;
import io.craton.hsm.core.table.RecordSnapshot;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenMachine;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.util.function.Function;

/** Where the events of a token are stored. */
public final class TokenJournal {
    private TokenJournal() {}

    /** The persistence id of the token in {@code slot}. */
    public static String persistenceId(Consensus consensus, SlotId slot, int group) {
        return consensus.residentId(group, "token-" + slot.value());
    }

    /** A state that can be read, on any thread, until it is closed. */
    public record Pinned(TokenState state, Runnable release) implements AutoCloseable {
        @Override
        public void close() {
            release.run();
        }
    }

    /** The state of a token in this node's replica now. It may be stale. Its cost does not depend on the size. */
    public static Pinned pin(Consensus consensus, ClusterKey key, SlotId slot) {
        PinnedHistory pinned =
                SealedRecords.pin(consensus, key, persistenceId(consensus, slot, consensus.groupOf(slot)));
        try {
            TokenState state = TokenState.blank(slot);
            for (Object persisted : pinned.history()) {
                state = persisted instanceof RecordSnapshot it
                        ? TokenRecords.read(it.head().toByteArray(), pinned.records())
                        : TokenMachine.evolve(state, (TokenEvent) persisted);
            }
            return new Pinned(state, pinned.release());
        } catch (RuntimeException e) {
            pinned.close();
            throw e;
        }
    }

    /** Reads from a {@linkplain #pin pinned} state. The result must not refer to its tables. */
    public static <T> T read(Consensus consensus, ClusterKey key, SlotId slot, Function<TokenState, T> reader) {
        try (Pinned pinned = pin(consensus, key, slot)) {
            return reader.apply(pinned.state());
        }
    }
}
