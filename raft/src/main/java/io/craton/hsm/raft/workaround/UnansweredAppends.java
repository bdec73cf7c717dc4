package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * The entries that one replica has accepted from a leader, but not yet acknowledged. Ratis adds them to its log on
 * another thread, after it has left the lock under which it votes, stands for election and installs snapshots ({@code
 * RaftServerImpl.appendEntriesAsync}, 3.3.1). Whatever depends on the log must therefore wait for them. Thread-safe.
 */
final class UnansweredAppends {
    /** The longest wait for the disk. The sender repeats a request that fails after this time. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private record Ballot(long term, CompletableFuture<Void> decided) {}

    private final RaftServer server;
    private final Lock lock = new ReentrantLock();

    /** The requests for a vote that Ratis is handling. They are added only under the lock. */
    private final Queue<Ballot> ballots = new ConcurrentLinkedQueue<>();

    // Guarded by the lock. All unanswered requests are of this term, and none goes beyond this index.
    private CompletableFuture<?> answered = CompletableFuture.completedFuture(null);
    private long term;
    private long lastIndex;

    UnansweredAppends(RaftServer server) {
        this.server = server;
    }

    /**
     * Commits nothing while entries are being written, and does not wait for them. Ratis treats them as part of the log
     * ({@code RaftServerImpl.checkInconsistentAppendEntries}, 3.3.1). It would apply the old entries that they replace,
     * and report a commit index beyond the end of its log.
     */
    CompletableFuture<AppendEntriesReplyProto> heartbeat(AppendEntriesRequestProto request) throws IOException {
        if (lock.tryLock()) {
            try {
                if (answered.isDone()) {
                    return server.appendEntriesAsync(request);
                }
            } finally {
                lock.unlock();
            }
        }
        return server.appendEntriesAsync(
                request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build());
    }

    /**
     * A request that repeats or replaces entries waits for all earlier ones; one that continues the log does not. If a
     * request begins at the same index as an unanswered one, Ratis reports success without writing it, even if it has
     * more entries or another term ({@code ServerImplUtils.NavigableIndices.alreadyExists}, 3.3.1).
     */
    CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        acquire();
        try {
            for (Ballot ballot : ballots) {
                if (request.getLeaderTerm() <= ballot.term()) {
                    await(ballot.decided());
                }
            }
            if (request.getLeaderTerm() != term || request.getEntries(0).getIndex() <= lastIndex) {
                await(answered);
            }
            term = request.getLeaderTerm();
            lastIndex = request.getEntriesList().getLast().getIndex();
            CompletableFuture<AppendEntriesReplyProto> reply = server.appendEntriesAsync(request);
            // The caller handles a failure. Here, it only ends the wait.
            answered = CompletableFuture.allOf(answered, reply).exceptionally(_ -> null);
            return reply;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Votes when all accepted entries are in the log. Until the answer, only the entries of later terms are accepted.
     * Those, and other votes, must not wait: a former candidate answers only when its own election has ended.
     */
    RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        Ballot ballot = new Ballot(request.getCandidateTerm(), new CompletableFuture<>());
        var _ = whenAnswered(() -> ballots.add(ballot));
        try {
            return server.requestVote(request);
        } finally {
            ballots.remove(ballot);
            ballot.decided().complete(null);
        }
    }

    /** Runs {@code step} when all accepted entries are in the log and on disk, and accepts no others meanwhile. */
    <T> T whenAnswered(CheckedSupplier<T, IOException> step) throws IOException {
        acquire();
        try {
            await(answered);
            return step.get();
        } finally {
            lock.unlock();
        }
    }

    private void acquire() throws IOException {
        try {
            if (!lock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("an earlier request is still being handled");
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    /** Waits for a change of the log, for at most {@link #TIMEOUT}. */
    static void await(CompletableFuture<?> written) throws IOException {
        try {
            written.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            throw interrupted();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("earlier entries have not been written", e);
        }
    }

    static InterruptedIOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted while earlier entries were written");
    }
}
