package io.craton.hsm.raft.replica;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.RaftPeer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@linkplain TermRound rounds} that confirm the leadership of one group, one at a time. Requests that arrive
 * during a round share the next one. Has no thread of its own. Thread-safe.
 */
final class LeadershipChecks {
    /** The term in which this node leads, and the voters of a configuration that is committed and not joint. */
    record Electorate(long term, String leader, List<RaftPeer> voters) {}

    private record EarlierTerms(long belowTerm, long endedNanos) {}

    /** Asks a voter, which may be this node, for its current term. */
    interface Voters {
        /** @param answer called exactly once and within a bounded time, if necessary with {@link TermRound.Answer#NONE} */
        void ask(RaftPeer voter, Consumer<TermRound.Answer> answer);
    }

    private final Supplier<Optional<Electorate>> electorate;
    private final Voters voters;

    /** Guarded by this, like the next field. */
    private boolean running;

    /** The result of the round that begins when the running one ends, if anyone waits for it. */
    private @Nullable CompletableFuture<Long> next;

    /** Written under the lock. */
    private volatile EarlierTerms earlier = new EarlierTerms(TermRound.NO_TERM, 0);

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

    /** See {@link RaftNode#earlierTermsEndedNanos}. */
    OptionalLong earlierTermsEndedNanos(long term) {
        EarlierTerms known = earlier;
        return known.belowTerm() == term ? OptionalLong.of(known.endedNanos()) : OptionalLong.empty();
    }

    private void begin(CompletableFuture<Long> result) {
        Optional<Electorate> present = electorate.get();
        if (present.isEmpty()) {
            end(result, TermRound.NO_TERM);
            return;
        }
        long term = present.get().term();
        // The leader answers first, so that its answer counts: it has seen the latest change of the voters.
        List<RaftPeer> asked = present.get().voters().stream()
                .sorted(Comparator.comparing(
                        voter -> !voter.name().equals(present.get().leader())))
                .toList();
        TermRound round = new TermRound(term, asked.stream().map(RaftPeer::name).collect(Collectors.toSet()));
        for (RaftPeer voter : asked) {
            voters.ask(voter, reported -> {
                TermRound.Verdict verdict = report(round, term, voter, reported);
                if (verdict != TermRound.Verdict.OPEN) {
                    end(result, verdict == TermRound.Verdict.CONFIRMED ? term : TermRound.NO_TERM);
                }
            });
        }
    }

    /** Returns {@code OPEN} unless this answer decided the round. */
    private synchronized TermRound.Verdict report(
            TermRound round, long term, RaftPeer voter, TermRound.Answer reported) {
        if (!round.report(voter.name(), reported)) {
            return TermRound.Verdict.OPEN;
        }
        if (round.verdict() == TermRound.Verdict.CONFIRMED) {
            // Each round proves a bound, which is too late by as long as the answers took. The first is often the
            // slowest.
            long endedNanos = System.nanoTime() - round.sinceEarlierTermsNanos();
            if (earlier.belowTerm() != term || endedNanos - earlier.endedNanos() < 0) {
                earlier = new EarlierTerms(term, endedNanos);
            }
        }
        return round.verdict();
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
