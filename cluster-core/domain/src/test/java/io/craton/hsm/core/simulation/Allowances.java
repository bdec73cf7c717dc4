package io.craton.hsm.core.simulation;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.limit.BlockRequest;
import io.craton.hsm.core.limit.HeldUses;
import io.craton.hsm.core.limit.LimitedOperation;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A node's blocks of signatures with limited keys, using the real {@link HeldUses}. They are lost in a crash. */
final class Allowances {
    private static final long AGAIN = 300 * World.MILLI;
    private static final long HOLD = World.SECOND;

    private static final class Allowance {
        private final HeldUses held;
        private long sequence;
        private boolean isAsking;

        /** A block ends with the entry that it was requested for, because a change of limits drops that. */
        private @Nullable KeyEntry askedFor;

        Allowance(HeldUses held) {
            this.held = held;
        }
    }

    private final World world;
    private final Node node;
    private final Map<ObjectHandle, Allowance> allowances = new HashMap<>();

    Allowances(World world, Node node) {
        this.world = world;
        this.node = node;
    }

    /** Takes a use, or asks for a block and returns false. */
    boolean take(KeyEntry entry) {
        Allowance allowance = allowances.computeIfAbsent(
                entry.limitHolder(),
                key -> new Allowance(
                        new HeldUses(key, LimitedOperation.SIGN, "n" + node.index() + "/" + world.nextUnique())));
        boolean isForEntry = allowance.askedFor == entry || world.deviates(Deviation.BLOCK_OUTLIVES_ITS_LIMIT);
        if (isForEntry && allowance.held.take(1, node.clock().nanos())) {
            return true;
        }
        if (!allowance.isAsking) {
            ask(allowance, entry);
        }
        return false;
    }

    /** @param entry null to only give up the block */
    private void ask(Allowance allowance, @Nullable KeyEntry entry) {
        allowance.isAsking = true;
        allowance.askedFor = entry;
        allowance.sequence = world.nextUnique();
        send(
                allowance,
                allowance.held.request(
                        allowance.sequence,
                        entry == null ? 0 : 1,
                        1,
                        node.clock().nanos()));
    }

    private void send(Allowance allowance, BlockRequest request) {
        if (allowance.isAsking && allowance.sequence == request.sequence()) {
            node.raft()
                    .leaderHint()
                    .ifPresent(leader -> node.send(leader, new Message.ReserveUses(node.index(), request)));
            node.after(AGAIN, _ -> send(allowance, request));
        }
    }

    void reserved(Message.UsesReserved it) {
        Allowance allowance = allowances.get(it.request().key());
        long sequence = it.request().sequence();
        if (allowance == null || allowance.sequence != sequence) {
            return;
        }
        allowance.held.answered(sequence, it.size(), 86_400 * World.SECOND);
        allowance.isAsking = false;
        node.after(HOLD, _ -> {
            if (allowance.sequence == sequence && !allowance.held.isSettled()) {
                ask(allowance, null);
            }
        });
    }
}
