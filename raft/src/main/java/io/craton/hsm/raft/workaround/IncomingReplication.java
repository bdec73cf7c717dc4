package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a follower from acknowledging or committing entries that it does not hold. If a request begins at the same
 * index as one that is still being written, Ratis reports success without writing it, even if it has more entries or
 * another term ({@code ServerImplUtils.NavigableIndices.alreadyExists}, 3.3.0). The leader could then commit an entry
 * without a majority, and might never send it to this follower again.
 *
 * <p>Here, a request that repeats or replaces entries waits until all earlier requests are written. Requests that
 * continue the log do not wait. Snapshots pass through {@link IncomingSnapshot}. Thread-safe.
 */
public final class IncomingReplication implements InvocationHandler {
    /** The leader repeats a request that fails after this time. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final RaftServer server;
    private final Map<RaftGroupId, Writes> groups = new ConcurrentHashMap<>();
    private final Map<RaftGroupId, IncomingSnapshot> snapshots = new ConcurrentHashMap<>();

    private IncomingReplication(RaftServer server) {
        this.server = server;
    }

    /** The server as the transport must see it. */
    public static RaftServer of(RaftServer server) {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(), new Class<?>[] {RaftServer.class}, new IncomingReplication(server));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        if (method.getName().equals("appendEntriesAsync")
                && arguments != null
                && arguments[0] instanceof AppendEntriesRequestProto request) {
            return append(withBoundedCommit(request));
        }
        if (arguments != null && arguments[0] instanceof InstallSnapshotRequestProto request) {
            return install(request);
        }
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    private Object install(InstallSnapshotRequestProto request) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        Path temporary = server.getDivision(group)
                .getRaftStorage()
                .getStorageDir()
                .getTmpDir()
                .toPath();
        return snapshots.computeIfAbsent(group, _ -> new IncomingSnapshot()).receive(server, temporary, request);
    }

    /**
     * If a request has no previous entry, Ratis commits one entry more than the request covers
     * ({@code ServerImplUtils.effectiveCommitIndex}, 3.3.0). That entry may come from an earlier leader. The follower
     * would keep it, and permanently reject the correct entry and all later ones.
     */
    private static AppendEntriesRequestProto withBoundedCommit(AppendEntriesRequestProto request) {
        long lastIndex = request.getEntriesCount() - 1L; // entries are numbered from 0
        return request.hasPreviousLog() || request.getLeaderCommit() <= lastIndex
                ? request
                : request.toBuilder().setLeaderCommit(lastIndex).build();
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        if (!groups.containsKey(group)) {
            server.getDivision(group); // throws for an unknown group, which keeps the map bounded
        }
        Writes writes = groups.computeIfAbsent(group, _ -> new Writes());
        try {
            return request.getEntriesCount() == 0 ? writes.heartbeat(request) : writes.append(request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while earlier entries of " + group + " were written");
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("earlier entries of " + group + " are still being written", e);
        }
    }

    /** The unanswered requests of one group. All are of {@link #term}, and none goes beyond {@link #lastIndex}. */
    private final class Writes {
        private final Lock lock = new ReentrantLock();
        private CompletableFuture<?> answered = CompletableFuture.completedFuture(null);
        private long term;
        private long lastIndex;

        /**
         * Commits nothing while entries are being written, and does not wait for them. Ratis treats them as part of the
         * log ({@code RaftServerImpl.checkInconsistentAppendEntries}, 3.3.0). It would apply the old entries that they
         * replace, and report a commit index beyond the end of its log.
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
            return server.appendEntriesAsync(request.toBuilder()
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .build());
        }

        CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request)
                throws IOException, InterruptedException, ExecutionException, TimeoutException {
            if (!lock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new TimeoutException();
            }
            try {
                if (request.getLeaderTerm() != term || request.getEntries(0).getIndex() <= lastIndex) {
                    answered.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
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
    }
}
