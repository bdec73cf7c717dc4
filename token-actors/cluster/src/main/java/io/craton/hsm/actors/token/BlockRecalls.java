package io.craton.hsm.actors.token;

import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.leader.TokenLeader;
import io.craton.hsm.core.limit.LimitedKey;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * Asks nodes to give up their blocks of uses, and waits for them. Owned by the token actor; not thread-safe.
 */
final class BlockRecalls {
    /**
     * A node that ignores this many recalls is not waited for any more, and its block stays reserved. That takes less
     * than one attempt of a client. It is a count, so that a pause of the leader does not make other nodes overdue.
     */
    private static final int MAX_RECALLS = 30;

    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration RESEND = Duration.ofMillis(50);

    /** Beyond this, the oldest recalls are forgotten, which only repeats the wait for a failed node. */
    private static final int MAX_REMEMBERED = 4_096;

    private static final class Recall {
        long sent;
        long nextNanos;

        Recall(long nowNanos) {
            nextNanos = nowNanos;
        }
    }

    private final TokenEnvironment environment;
    private final SlotId slot;
    private final TokenLeader leader;
    private final SequencedMap<EdgeMessage.RecallUses, Recall> recalls = new LinkedHashMap<>();

    BlockRecalls(TokenEnvironment environment, SlotId slot, TokenLeader leader) {
        this.environment = environment;
        this.slot = slot;
        this.leader = leader;
    }

    /** Recalls the open blocks of a key. Returns those that are worth waiting for. */
    List<EdgeMessage.RecallUses> recall(TokenState state, ObjectHandle key, List<LimitedOperation> operations) {
        LimitedKey limited = state.lifecycles().limits().key(key);
        return operations.stream()
                .flatMap(operation -> limited.openBlocks(operation).stream()
                        .map(block -> new EdgeMessage.RecallUses(slot, key, operation, block)))
                .filter(this::send)
                .toList();
    }

    /** Runs {@code next} when each of the blocks is given up or overdue. */
    void await(TokenState state, List<EdgeMessage.RecallUses> blocks, Consumer<TokenState> next) {
        List<EdgeMessage.RecallUses> open = new ArrayList<>();
        for (EdgeMessage.RecallUses it : blocks) {
            if (!state.lifecycles()
                    .limits()
                    .key(it.key())
                    .openBlocks(it.operation())
                    .contains(it.block())) {
                recalls.remove(it);
            } else if (send(it)) {
                open.add(it);
            }
        }
        if (open.isEmpty()) {
            next.accept(state);
        } else {
            leader.later(POLL, now -> await(now, open, next));
        }
    }

    /** Returns false if the block is overdue. It is still recalled, because its node may be reachable again. */
    private boolean send(EdgeMessage.RecallUses message) {
        long now = System.nanoTime();
        Recall recall = recalls.computeIfAbsent(message, _ -> new Recall(now));
        if (recalls.size() > MAX_REMEMBERED) {
            recalls.pollFirstEntry();
        }
        String node = message.block().node();
        if (!environment.nodes().get().contains(node)) {
            return false;
        }
        if (now - recall.nextNanos >= 0) {
            recall.sent++;
            recall.nextNanos = now + RESEND.toNanos();
            environment.edges().apply(node).tell(message);
        }
        return recall.sent <= MAX_RECALLS;
    }
}
