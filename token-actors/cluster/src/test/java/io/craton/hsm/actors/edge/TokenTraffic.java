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

    private final FakeConsensus consensus;
    private final List<String> messages = new ArrayList<>();
    private final List<Runnable> heldBack = new ArrayList<>();
    private final Map<SlotId, Long> stamps = new HashMap<>();
    private long revocations;
    private boolean isMeasuring;

    TokenTraffic(FakeConsensus consensus) {
        this.consensus = consensus;
    }

    /**
     * Messages that a timer sends wait until the request has ended, so that the counts do not depend on its speed.
     *
     * @param drain returns when the leader has finished all that it received before
     */
    Cost of(Runnable drain, Runnable request) {
        begin();
        try {
            drain.run();
            Cost before = total();
            request.run();
            Cost after = total();
            return new Cost(
                    after.messages().stream().skip(before.messages().size()).toList(),
                    after.leadershipChecks() - before.leadershipChecks(),
                    after.commits() - before.commits(),
                    after.revocations() - before.revocations());
        } finally {
            end().forEach(Runnable::run);
        }
    }

    private synchronized void begin() {
        isMeasuring = true;
        messages.clear();
    }

    private synchronized List<Runnable> end() {
        isMeasuring = false;
        List<Runnable> held = List.copyOf(heldBack);
        heldBack.clear();
        return held;
    }

    private Cost total() {
        long checks = consensus.leadershipChecks(GROUP);
        long commits = consensus.log().commits(GROUP);
        synchronized (this) {
            return new Cost(List.copyOf(messages), checks, commits, revocations);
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
            messages.add(nameOf(sent));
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
