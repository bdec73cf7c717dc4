package io.craton.hsm.actors.memory;

import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.memory.TokenFootprint;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.seal.ClusterKey;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The budgets that the tokens of one group share, for one term of their leader. A token is charged when its actor has
 * loaded it. Before the group grows much, the other tokens are measured in the local replica. Thread-safe.
 */
public final class GroupMemory {
    /** Growth that need not wait for the measurement, so that creating a key after a failover is not delayed. */
    static final long UNMEASURED_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(GroupMemory.class);

    private final Consensus consensus;
    private final int group;
    private final long term;
    private final ClusterKey key;
    private final MemoryBudget objects;
    private final MemoryBudget state;
    private final MemoryBudget sessions;

    /** Guarded by this, like the fields below. A token stays charged when its actor stops. */
    private final Map<SlotId, TokenCharges> tokens = new HashMap<>();

    private long grownBytes;
    private @Nullable CompletableFuture<Boolean> measured;

    GroupMemory(
            Consensus consensus,
            int group,
            long term,
            ClusterKey key,
            Function<NodeMemory.Budget, MemoryBudget> budgets) {
        this.consensus = consensus;
        this.group = group;
        this.term = term;
        this.key = key;
        this.objects = budgets.apply(NodeMemory.Budget.TOKEN_OBJECTS);
        this.state = budgets.apply(NodeMemory.Budget.TOKEN_STATE);
        this.sessions = budgets.apply(NodeMemory.Budget.TOKEN_SESSIONS);
    }

    long term() {
        return term;
    }

    MemoryBudget objects() {
        return objects;
    }

    MemoryBudget state() {
        return state;
    }

    MemoryBudget sessions() {
        return sessions;
    }

    /** Charges a token that an actor has loaded, whether or not there is room. Replaces its earlier charges. */
    public TokenCharges loaded(TokenState state) {
        TokenFootprint footprint = TokenFootprint.of(state);
        synchronized (this) {
            return charge(state.slot(), footprint);
        }
    }

    private TokenCharges charge(SlotId slot, TokenFootprint footprint) {
        TokenCharges charges = new TokenCharges(slot, objects, state, sessions);
        charges.add(footprint);
        TokenCharges earlier = tokens.put(slot, charges);
        if (earlier != null) {
            earlier.close();
        }
        return charges;
    }

    /**
     * Completes when the budget knows enough to decide about this growth, usually at once. Its result is false if a
     * token could not be read; the next call tries again.
     */
    public synchronized CompletableFuture<Boolean> readyFor(long moreBytes) {
        grownBytes += moreBytes;
        if (moreBytes == 0 || grownBytes <= UNMEASURED_BYTES) {
            return CompletableFuture.completedFuture(true);
        }
        if (measured == null || !measured.getNow(true)) {
            measured = CompletableFuture.supplyAsync(
                    this::measureOthers,
                    task -> Thread.ofPlatform()
                            .daemon()
                            .name("craton-measure-" + group)
                            .start(task));
        }
        return measured;
    }

    /** A token without an actor does not change in this term, and the leader's replica has everything before it. */
    private boolean measureOthers() {
        try {
            for (int number = 0; number < SlotId.MAX_SLOTS; number++) {
                SlotId slot = new SlotId(number);
                if (consensus.groupOf(slot) == group && !isCharged(slot)) {
                    measured(slot, TokenJournal.read(consensus, key, slot, TokenFootprint::of));
                }
            }
            return true;
        } catch (RuntimeException e) {
            LOG.warn("cannot measure the tokens of group {}, so they cannot grow: {}", group, e.toString());
            return false;
        }
    }

    private synchronized boolean isCharged(SlotId slot) {
        return tokens.containsKey(slot);
    }

    private synchronized void measured(SlotId slot, TokenFootprint footprint) {
        if (!isCharged(slot)) {
            var _ = charge(slot, footprint);
        }
    }
}
