package io.craton.hsm.raft.replica;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftPeer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@linkplain TermRound rounds} that confirm the leadership of one group, one at a time. Requests that arrive
 * during a round share the next one. Has no thread of its own. Thread-safe.
 */
final class LeadershipChecks {
    /** The term in which this node leads, and the voters of a configuration that is committed and not joint. */
    record Electorate(long term, List<RaftPeer> voters) {}

    /** Asks a voter, which may be this node, for its current term. */
    interface Voters {
        /** @param answer called exactly once and within a bounded time, with the term or {@link TermRound#NO_TERM} */
        void ask(RaftPeer voter, LongConsumer answer);
    }

    private final Supplier<Optional<Electorate>> electorate;
    private final Voters voters;

    /** Guarded by this, like the next field. */
    private boolean running;

    /** The result of the round that begins when the running one ends, if anyone waits for it. */
    private @Nullable CompletableFuture<Long> next;

    /** @param electorate empty if this node does not lead, or while the members change */
    LeadershipChecks(Supplier<Optional<Electorate>> electorate, Voters voters) {
        this.electorate = electorate;
        this.voters = voters;
    }

    /**
     * The term that a round which began after this call has confirmed, or {@link TermRound#NO_TERM}. The result is
     * shared, and may complete on a network thread: dependent stages must not block.
     */
    CompletableFuture<Long> confirmedTerm() {
        synchronized (this) {
            if (running) {
                if (next == null) {
                    next = new CompletableFuture<>();
                }
                return next;
            }
            running = true;
        }
        CompletableFuture<Long> result = new CompletableFuture<>();
        begin(result);
        return result;
    }

    private void begin(CompletableFuture<Long> result) {
        Optional<Electorate> present = electorate.get();
        if (present.isEmpty()) {
            end(result, TermRound.NO_TERM);
            return;
        }
        long term = present.get().term();
        List<RaftPeer> asked = present.get().voters();
        TermRound round = new TermRound(term, asked.stream().map(RaftPeer::name).collect(Collectors.toSet()));
        for (RaftPeer voter : asked) {
            voters.ask(voter, reported -> {
                TermRound.Verdict verdict = report(round, voter, reported);
                if (verdict != TermRound.Verdict.OPEN) {
                    end(result, verdict == TermRound.Verdict.CONFIRMED ? term : TermRound.NO_TERM);
                }
            });
        }
    }

    /** Returns {@code OPEN} unless this answer decided the round. */
    private synchronized TermRound.Verdict report(TermRound round, RaftPeer voter, long reported) {
        return round.report(voter.name(), reported) ? round.verdict() : TermRound.Verdict.OPEN;
    }

    private void end(CompletableFuture<Long> result, long confirmed) {
        CompletableFuture<Long> following;
        synchronized (this) {
            following = next;
            next = null;
            running = following != null;
        }
        result.complete(confirmed);
        if (following != null) {
            begin(following);
        }
    }
}
