package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.shard.ShardRouter;
import io.craton.hsm.actors.shard.ToSlot;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.TokenCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.setup.Setup;

/**
 * Counts what a request costs the leader of a node's tokens, where the costs arise: messages in the mailbox of the
 * group's guardian, leadership checks in the consensus, commits in the journal, and revocations in the mailbox of the
 * edge. Thread-safe, for one measurement at a time.
 */
public final class TokenTraffic extends Setup {
    private static final int GROUP = 1;

    /** Messages are given by their types, in the order of their arrival. */
    public record Cost(List<String> messages, long leadershipChecks, long commits, long revocations) {}

    private record Totals(
            List<TokenMessage> messages, long checks, long commits, long revocations, boolean hasLapsed) {}

    private final FakeConsensus consensus;
    private final List<TokenMessage> messages = new ArrayList<>();
    private final List<Runnable> heldBack = new ArrayList<>();
    private final Map<SlotId, Long> stamps = new HashMap<>();
    private long revocations;
    private boolean isMeasuring;
    private BooleanSupplier lacksLease = () -> false;
    private boolean hasLapsed;

    TokenTraffic(FakeConsensus consensus) {
        this.consensus = consensus;
    }

    /**
     * Messages that a timer sends wait until the request has ended, so that the counts do not depend on its speed. On a
     * busy machine the node's lease can then lapse, and it asks again for what it has cached. The reads and leadership
     * checks of such a request are not counted.
     *
     * @param drain returns when the leader has finished all that it received before
     * @param lacksLease whether the node needs a lease and has none; must not block
     */
    Cost of(Runnable drain, BooleanSupplier lacksLease, Runnable request) {
        begin(lacksLease);
        try {
            drain.run();
            Totals before = totals();
            request.run();
            Totals after = totals();
            return new Cost(
                    after.messages().stream()
                            .skip(before.messages().size())
                            .filter(it -> !(after.hasLapsed() && it instanceof TokenMessage.Read))
                            .map(TokenTraffic::nameOf)
                            .toList(),
                    after.hasLapsed() ? 0 : after.checks() - before.checks(),
                    after.commits() - before.commits(),
                    after.revocations() - before.revocations());
        } finally {
            end().forEach(Runnable::run);
        }
    }

    private synchronized void begin(BooleanSupplier lacksLease) {
        this.lacksLease = lacksLease;
        hasLapsed = false;
        isMeasuring = true;
        messages.clear();
    }

    private synchronized List<Runnable> end() {
        isMeasuring = false;
        List<Runnable> held = List.copyOf(heldBack);
        heldBack.clear();
        return held;
    }

    private Totals totals() {
        long checks = consensus.leadershipChecks(GROUP);
        long commits = consensus.log().commits(GROUP);
        synchronized (this) {
            return new Totals(List.copyOf(messages), checks, commits, revocations, hasLapsed);
        }
    }

    /**
     * Is called on the sender's thread.
     *
     * @param sendAgain is run later if the result is false
     */
    synchronized boolean admits(Object message, Runnable sendAgain) {
        if (message instanceof EdgeMessage.Revoke it) {
            revoked(it.slot(), it.revocation().toStamp());
        } else if (message instanceof EdgeMessage.Settled it) {
            revoked(it.slot(), it.stamp());
        } else if (isMeasuring && message instanceof ToSlot(int _, TokenMessage sent)) {
            if (isPeriodic(sent) || isSentAgain()) {
                heldBack.add(sendAgain);
                return false;
            }
            hasLapsed |= lacksLease.getAsBoolean();
            messages.add(sent);
        }
        return true;
    }

    /** A node with a lease hears of a revocation twice or more, and one without only when it has taken effect. */
    private void revoked(SlotId slot, long stamp) {
        if (stamp > stamps.getOrDefault(slot, 0L)) {
            stamps.put(slot, stamp);
            revocations++;
        }
    }

    private static boolean isPeriodic(TokenMessage message) {
        return message instanceof TokenMessage.RenewLease
                || message instanceof TokenMessage.GiveBackLease
                || message instanceof TokenMessage.NeedsLoginSecret
                || (message instanceof TokenMessage.Change it && it.command() instanceof TokenCommand.ReportUses);
    }

    /** On a busy machine, the router repeats a message whose answer is late. */
    private static boolean isSentAgain() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getClassName().equals(ShardRouter.class.getName())
                        && it.getMethodName().equals("sweep")));
    }

    private static String nameOf(TokenMessage message) {
        String type = message.getClass().getSimpleName();
        if (message instanceof TokenMessage.Change it) {
            return type + " " + it.command().getClass().getSimpleName();
        }
        if (message instanceof TokenMessage.AskAboutKeys it) {
            return type + " " + it.query().getClass().getSimpleName();
        }
        return type;
    }
}
