package io.craton.hsm.raft.workaround;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Delays the messages between servers. Each request and each answer has its own delay, so they overtake each other.
 * Nothing is lost: what a link has held arrives after the repair. One thread at a time may change the faults.
 */
final class SeededFaults {
    private static final CompletableFuture<Void> AT_ONCE = CompletableFuture.completedFuture(null);
    private static final Executor THREADS = task -> Thread.ofVirtual().start(task);

    private final Random random;
    private final Map<Set<RaftPeerId>, CompletableFuture<Void>> held = new ConcurrentHashMap<>();
    private volatile Duration longestDelay = Duration.ZERO;

    SeededFaults(long seed) {
        this.random = new Random(seed);
    }

    /** Holds all messages between two servers. */
    void hold(RaftPeerId one, RaftPeerId other) {
        held.putIfAbsent(Set.of(one, other), new CompletableFuture<>());
    }

    /** Delays each message by a random time. */
    void delayUpTo(Duration longest) {
        longestDelay = longest;
    }

    /** Held messages arrive in random order. */
    void repair() {
        longestDelay = Duration.ZERO;
        List<CompletableFuture<Void>> links = List.copyOf(held.values());
        held.clear();
        links.forEach(link -> link.complete(null));
    }

    /** Completes after a random time of at most {@code longest}. */
    CompletableFuture<Void> pause(Duration longest) {
        Executor later =
                CompletableFuture.delayedExecutor(random.nextLong(longest.toNanos()), TimeUnit.NANOSECONDS, THREADS);
        return CompletableFuture.runAsync(() -> {}, later);
    }

    /** The server as its peers reach it. */
    RaftServer inFrontOf(RaftServer server) {
        return (RaftServer) Proxy.newProxyInstance(
                RaftServer.class.getClassLoader(),
                new Class<?>[] {RaftServer.class},
                (_, method, arguments) -> switch (arguments == null ? null : arguments[0]) {
                    case AppendEntriesRequestProto append -> append(server, append);
                    case RequestVoteRequestProto vote -> call(vote.getServerRequest(), server, method, vote);
                    case InstallSnapshotRequestProto chunk -> call(chunk.getServerRequest(), server, method, chunk);
                    case StartLeaderElectionRequestProto start -> call(start.getServerRequest(), server, method, start);
                    case null, default -> invoke(server, method, arguments);
                });
    }

    private CompletableFuture<AppendEntriesReplyProto> append(RaftServer server, AppendEntriesRequestProto request) {
        return travel(request.getServerRequest())
                .thenCompose(_ -> {
                    try {
                        return server.appendEntriesAsync(request);
                    } catch (IOException e) {
                        return CompletableFuture.failedFuture(e);
                    }
                })
                .thenCompose(answer -> travel(request.getServerRequest()).thenApply(_ -> answer));
    }

    private @Nullable Object call(RaftRpcRequestProto header, RaftServer server, Method method, Object request)
            throws Throwable {
        travel(header).join();
        Object answer = invoke(server, method, new Object[] {request});
        travel(header).join();
        return answer;
    }

    private CompletableFuture<Void> travel(RaftRpcRequestProto header) {
        CompletableFuture<Void> repaired =
                held.get(Set.of(RaftPeerId.valueOf(header.getRequestorId()), RaftPeerId.valueOf(header.getReplyId())));
        if (repaired != null) {
            return repaired.thenCompose(_ -> pause(Duration.ofMillis(50)));
        }
        Duration longest = longestDelay;
        return longest.isZero() ? AT_ONCE : pause(longest);
    }

    static @Nullable Object invoke(RaftServer server, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
