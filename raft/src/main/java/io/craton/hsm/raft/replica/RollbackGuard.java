package io.craton.hsm.raft.replica;

import io.craton.hsm.core.codec.proto.GroupHistoryProto;
import io.craton.hsm.core.codec.proto.HistoryReportProto;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.storage.PeerLogPositions;
import io.craton.hsm.raft.transport.RefusableCall;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica whose files were replaced by an older copy out of its group (ADR 34). Such a voter has forgotten what
 * it acknowledged, and can form a majority that lacks committed entries. Nodes therefore tell each other what they
 * remember ({@link ReplicaHistory}), and a replica takes part only after it has been compared. Thread-safe.
 */
final class RollbackGuard implements ServerInterceptor, AutoCloseable {
    static final String UNCONFIRMED = "the replica has not confirmed that its log agrees with those of the other nodes";

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** After a start, replicas wait this long for nodes that neither answer nor refuse the connection. */
    private static final Duration FIRST_ROUND = Duration.ofSeconds(2);

    /** A member that was silent for longer may have been rolled back, so its messages wait for its next report. */
    private static final Duration REPORT_LIFETIME = Duration.ofSeconds(10);

    /**
     * A call that hangs is joined by another one after this time. Each needs a new connection, and all their handshakes
     * happen at once when a link returns.
     */
    private static final Duration HANGING = Duration.ofSeconds(3);

    private static final Logger LOG = LoggerFactory.getLogger(RollbackGuard.class);

    private record Exchange(long startNanos, CompletableFuture<Void> end) {
        boolean isUnderWay(long nowNanos) {
            return !end.isDone() && nowNanos - startNanos < HANGING.toNanos();
        }
    }

    private final String self;
    private final Collection<GroupReplica> replicas;
    private final PeerLogPositions memory;
    private final HistoryCalls calls;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("raft-history").factory());
    private final CompletableFuture<Void> firstRound = new CompletableFuture<>();
    private final Map<String, Long> reportedNanos = new ConcurrentHashMap<>();

    /** The latest with each node. Only on the timer's thread. */
    private final Map<RaftPeer, Exchange> exchanges = new HashMap<>();

    /** @param replicas a live view */
    RollbackGuard(String self, Collection<GroupReplica> replicas, PeerLogPositions memory, PeerChannels channels) {
        this.self = self;
        this.replicas = replicas;
        this.memory = memory;
        this.calls = new HistoryCalls(channels);
    }

    /** Call when the port is open. Of two nodes that start together, the later one then reaches the other. */
    void start() {
        replicas.stream().filter(GroupReplica::recovering).forEach(replica -> memory.forget(replica.group()));
        var _ = firstRound.completeOnTimeout(null, FIRST_ROUND.toMillis(), TimeUnit.MILLISECONDS);
        var _ = timer.scheduleWithFixedDelay(this::round, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void round() {
        try {
            long now = System.nanoTime();
            exchanges.values().removeIf(exchange -> !exchange.isUnderWay(now));
            CompletableFuture<?>[] ends = replicas.stream()
                    .flatMap(replica -> replica.members().current().stream())
                    .map(RaftMember::peer)
                    .filter(peer -> !peer.name().equals(self))
                    .distinct()
                    .map(peer -> exchanges.computeIfAbsent(peer, this::begin).end())
                    .toArray(CompletableFuture<?>[]::new);
            var _ = CompletableFuture.allOf(ends).thenRun(() -> firstRound.complete(null));
            memory.save();
        } catch (RuntimeException e) {
            // An uncaught exception would end the rounds.
            LOG.warn("cannot compare the logs with those of the other nodes: {}", e.toString());
        }
    }

    private Exchange begin(RaftPeer peer) {
        Runnable call = () -> calls.exchange(peer, reportTo(peer.name())).ifPresent(this::compare);
        return new Exchange(System.nanoTime(), CompletableFuture.runAsync(call, Thread::startVirtualThread));
    }

    /** Answers a report whose sender {@link PeersOnly} has checked. */
    HistoryReportProto answer(HistoryReportProto report) {
        // A replica that is about to be set aside may still show the sender that the group has forked.
        HistoryReportProto own = reportTo(report.getSender());
        compare(report);
        return own;
    }

    /** A recovering replica has promised nothing, and knows nothing for certain. */
    private List<ReplicaHistory> sharedWith(String node) {
        return replicas.stream()
                .filter(replica ->
                        !replica.recovering() && replica.members().find(node).isPresent())
                .map(replica -> new ReplicaHistory(replica, memory))
                .toList();
    }

    private HistoryReportProto reportTo(String node) {
        HistoryReportProto.Builder report =
                HistoryReportProto.newBuilder().setSender(self).setReceiver(node);
        for (ReplicaHistory history : sharedWith(node)) {
            try {
                report.addGroups(history.reportTo(node));
            } catch (IOException | IllegalStateException | JournalException e) {
                unreadable(history, e);
            }
        }
        return report.build();
    }

    private void compare(HistoryReportProto report) {
        if (!report.getReceiver().equals(self)) {
            return;
        }
        for (ReplicaHistory history : sharedWith(report.getSender())) {
            report.getGroupsList().stream()
                    .filter(other -> other.getGroup().equals(history.id()))
                    .findFirst()
                    .ifPresent(other -> compare(history, report.getSender(), other));
            reportedNanos.put(report.getSender(), System.nanoTime());
        }
    }

    private void compare(ReplicaHistory history, String node, GroupHistoryProto other) {
        GroupId group = history.replica().group();
        try {
            switch (history.compare(node, other)) {
                case CONSISTENT -> {}
                case ROLLED_BACK -> {
                    if (!memory.isForked(group)) {
                        history.replica()
                                .health()
                                .distrust("the data directory was rolled back: " + node + " remembers entries of "
                                        + group + " that this node has lost");
                    }
                }
                case FORKED -> {
                    if (memory.markForked(group)) {
                        LOG.error("{}", forkOf(group).orElseThrow());
                        memory.save();
                    }
                }
            }
        } catch (IOException | IllegalStateException | JournalException e) {
            unreadable(history, e);
        }
    }

    /** The replica is closed or damaged, which its own checks report. */
    private static void unreadable(ReplicaHistory history, Exception failure) {
        LOG.debug("cannot compare {}: {}", history.replica().group(), failure.toString());
    }

    /** One line for operators, if the group has stopped because its history has forked. */
    Optional<String> forkOf(GroupId group) {
        return memory.isForked(group)
                ? Optional.of(
                        group + " has stopped, because its nodes have acknowledged different changes after data"
                                + " directories were rolled back; keep all data, and see \"Disk snapshots\" in docs/operate/disasters.md")
                : Optional.empty();
    }

    /** Whether the replica must neither ask for votes nor confirm a leader. */
    boolean abstains(RaftGroupId raftGroup) {
        return replica(raftGroup).filter(this::abstains).isPresent();
    }

    private boolean abstains(GroupReplica replica) {
        return memory.isForked(replica.group())
                || replica.health().isDistrusted()
                || (!replica.recovering() && !firstRound.isDone());
    }

    private Optional<GroupReplica> replica(RaftGroupId raftGroup) {
        for (GroupReplica replica : replicas) {
            if (replica.raftGroup().equals(raftGroup)) {
                return Optional.of(replica);
            }
        }
        return Optional.empty();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new RefusableCall<>(next.startCall(call, headers), call, message -> switch (message) {
            case AppendEntriesRequestProto append -> refusal(append.getServerRequest());
            case InstallSnapshotRequestProto install -> refusal(install.getServerRequest());
            case RequestVoteRequestProto vote -> refusal(vote.getServerRequest());
            case StartLeaderElectionRequestProto start -> refusal(start.getServerRequest());
            default -> Optional.empty();
        });
    }

    private Optional<Status> refusal(RaftRpcRequestProto request) {
        return replica(ProtoUtils.toRaftGroupId(request.getRaftGroupId()))
                .filter(replica -> abstains(replica)
                        || awaitsReport(replica, request.getRequestorId().toStringUtf8()))
                .map(_ -> Status.FAILED_PRECONDITION.withDescription(UNCONFIRMED));
    }

    /** A former member sends no reports, and must still be told that it was removed. */
    private boolean awaitsReport(GroupReplica replica, String sender) {
        Long reported = reportedNanos.get(sender);
        return (reported == null || System.nanoTime() - reported > REPORT_LIFETIME.toNanos())
                && !replica.recovering()
                && replica.members().find(sender).isPresent();
    }

    /** Call before the replicas are closed. */
    @Override
    public void close() {
        timer.shutdown();
        calls.close();
        if (!reportedNanos.isEmpty()) {
            replicas.forEach(replica -> new ReplicaHistory(replica, memory).rememberCommits());
            memory.save();
        }
    }
}
