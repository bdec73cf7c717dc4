package io.craton.hsm.raft.workaround;

import static io.craton.hsm.raft.workaround.PlainRatis.GROUP;
import static io.craton.hsm.raft.workaround.PlainRatis.PATIENCE;
import static io.craton.hsm.raft.workaround.PlainRatis.millis;
import static io.craton.hsm.raft.workaround.PlainRatis.peer;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.SizeInBytes;

/**
 * Three Ratis servers with logs on disk, connected by gRPC, under faults that a seed selects. The threads are real, so a
 * seed repeats the faults but not every race. Not thread-safe.
 */
final class SeededGroup implements AutoCloseable {
    enum Fault {
        /** A follower loses its link to the leader and stands for election, while the third node's disk stalls. */
        RIVAL,
        /** A follower misses so many entries that it needs a snapshot. */
        LONE_FOLLOWER,
        /** The leader accepts entries that it cannot commit, while the others elect another. */
        LONE_LEADER,
        /** The leader hands over while messages overtake each other. */
        TRANSFER,
        /** Both followers stand for election while messages overtake each other. */
        TWO_CANDIDATES
    }

    private record Node(RaftServer.Division replica, LedgerMachine machine) {}

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(5);
    private static final Duration MOMENT = Duration.ofMillis(200);
    private static final Duration SLOW_SYNC = Duration.ofMillis(150);
    private static final Duration LONGEST_DELAY = Duration.ofMillis(20);
    private static final int SNAPSHOT_INTERVAL_ENTRIES = 16;

    private final Ledger ledger = new Ledger();
    private final List<Node> nodes = new ArrayList<>();
    private final ClientId client = ClientId.randomId();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final PlainRatis ratis;
    private final Random random;
    private final SeededFaults faults;
    private long calls;

    SeededGroup(Path directory, long seed) {
        this.ratis = new PlainRatis(directory);
        this.random = new Random(seed);
        this.faults = new SeededFaults(random.nextLong());
    }

    /** @param corrections stand between the network and each server */
    void start(WrappedTransport.Wrapper corrections) throws IOException {
        List<RaftPeer> peers = List.of(peer("n1"), peer("n2"), peer("n3"));
        for (RaftPeer peer : peers) {
            LedgerMachine machine = new LedgerMachine(ledger);
            var parameters = WrappedTransport.parameters(server -> faults.inFrontOf(corrections.apply(server)));
            nodes.add(new Node(ratis.start(peer, peers, machine, SeededGroup::configure, parameters), machine));
        }
        awaitAgreement();
    }

    private static void configure(RaftProperties properties) {
        RaftConfigKeys.Rpc.setType(properties, new WrappedTransport());
        // The minimum sets the heartbeat interval. Timers hardly ever expire, so a busy machine causes no elections.
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(1_000));
        // Safety must not depend on pre-votes, and they would prevent most elections here.
        RaftServerConfigKeys.LeaderElection.setPreVote(properties, false);
        RaftServerConfigKeys.setCloseThreshold(properties, millis(3_600_000));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "ExponentialBackoffRetry,5ms,20ms,1000000");
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SizeInBytes.valueOf(128));
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, millis(500));
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("1KB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("1KB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 1_000);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, SNAPSHOT_INTERVAL_ENTRIES);
    }

    /** Each kind of fault once, in random order. */
    List<Fault> nextFaults() {
        List<Fault> all = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(all, random);
        return all;
    }

    /** Writes through one fault and its repair. The next fault may begin before the group has recovered. */
    void suffer(Fault fault) {
        List<Node> followers = new ArrayList<>(nodes);
        Collections.shuffle(followers, random);
        writeUntilAcknowledged();
        Node leader = Collections.max(
                nodes,
                Comparator.comparing((Node node) -> node.replica().getInfo().isLeader())
                        .thenComparingLong(node -> node.replica().getInfo().getCurrentTerm()));
        followers.remove(leader);
        begin(fault, leader, followers.getFirst(), followers.getLast());
        write(random.nextInt(10, 40));
        faults.repair();
        nodes.forEach(node -> node.machine().delaySyncs(() -> CompletableFuture.completedFuture(null)));
        faults.delayUpTo(LONGEST_DELAY); // also for the snapshots that follow
        write(random.nextInt(40));
        faults.repair();
    }

    private void begin(Fault fault, Node leader, Node follower, Node third) {
        switch (fault) {
            case RIVAL -> rival(leader, follower, third);
            case LONE_FOLLOWER -> {
                follower.machine().delaySyncs(() -> faults.pause(SLOW_SYNC));
                write(random.nextInt(5));
                hold(follower, leader);
                hold(follower, third);
                write(3 * SNAPSHOT_INTERVAL_ENTRIES);
            }
            case LONE_LEADER -> {
                hold(leader, follower);
                hold(leader, third);
                write(random.nextInt(40));
                giveTimeFor(() -> stand(follower));
            }
            case TRANSFER -> {
                faults.delayUpTo(LONGEST_DELAY);
                write(random.nextInt(10));
                transfer(leader, follower);
            }
            case TWO_CANDIDATES -> {
                faults.delayUpTo(LONGEST_DELAY);
                leader.machine().delaySyncs(() -> faults.pause(SLOW_SYNC));
                giveTimeFor(() -> stand(follower));
                write(random.nextInt(4));
                stand(third);
            }
        }
    }

    /** The third node is asked for its vote while it may have accepted entries that the rival lacks. */
    private void rival(Node leader, Node rival, Node third) {
        RaftLog log = leader.replica().getRaftLog();
        long term = third.replica().getInfo().getCurrentTerm();
        CompletableFuture<Void> disk = new CompletableFuture<>();
        third.machine().delaySyncs(() -> disk);
        write(random.nextInt(1, 3));
        giveTimeFor(() -> rival.replica().getRaftLog().getFlushIndex() == log.getNextIndex() - 1);
        hold(leader, rival);
        write(random.nextInt(1, 4));
        faults.pause(MOMENT).join();
        giveTimeFor(() -> stand(rival));
        giveTimeFor(() -> third.replica().getInfo().getCurrentTerm() > term);
        disk.complete(null);
        giveTimeFor(() -> log.getLastCommittedIndex() == log.getNextIndex() - 1);
    }

    /** Goes on after a moment in any case: the condition only makes a fault more likely to matter. */
    private static void giveTimeFor(BooleanSupplier condition) {
        long end = System.nanoTime() + MOMENT.toNanos();
        while (!condition.getAsBoolean() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
    }

    private void hold(Node one, Node other) {
        faults.hold(one.replica().getId(), other.replica().getId());
    }

    /** Lets the election timer expire, and returns whether it was running. It is stopped while the replica writes. */
    private static boolean stand(Node node) {
        synchronized (node.replica()) {
            boolean isIdle = RatisElections.isIdleFor(node.replica(), Duration.ZERO);
            if (isIdle) {
                RatisElections.startPreVote(node.replica());
            }
            return isIdle;
        }
    }

    /** Takes the place of the election timers. */
    private void electIfNobodyLeads() {
        long term = term();
        boolean isSettled = nodes.stream()
                .map(node -> node.replica().getInfo())
                .anyMatch(info -> info.getCurrentTerm() == term && !info.isFollower());
        if (!isSettled) {
            stand(nodes.get(ThreadLocalRandom.current().nextInt(nodes.size())));
        }
    }

    private void transfer(Node from, Node to) {
        var request = new TransferLeadershipRequest(
                client, from.replica().getId(), GROUP, ++calls, to.replica().getId(), 200);
        try {
            var _ = RatisTransfers.start(from.replica(), request); // it may fail
        } catch (IOException e) {
            throw new AssertionError("the server has stopped", e);
        }
    }

    private void writeUntilAcknowledged() {
        int before = acknowledged.get();
        writeUntil(() -> acknowledged.get() > before);
    }

    private void writeUntil(BooleanSupplier condition) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread()
                .until(() -> {
                    electIfNobodyLeads();
                    write(1);
                    return condition.getAsBoolean() || !changes().isEmpty();
                });
    }

    /** Writes to each node that believes that it leads, without waiting for the answers. */
    private void write(int count) {
        for (int i = 0; i < count; i++) {
            nodes.stream()
                    .map(Node::replica)
                    .filter(replica -> replica.getInfo().isLeaderReady())
                    .forEach(this::submit);
            LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
    }

    private void submit(RaftServer.Division leader) {
        String content = "write " + ++calls;
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(leader.getId())
                .setGroupId(GROUP)
                .setCallId(calls)
                .setMessage(Message.valueOf(content))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // A write that fails may or may not be committed.
            var _ = leader.getRaftServer().submitClientRequestAsync(request).thenAccept(reply -> {
                if (reply.isSuccess()) {
                    ledger.acknowledged(reply.getLogIndex(), content);
                    acknowledged.incrementAndGet();
                }
            });
        } catch (IOException e) {
            throw new AssertionError("the server has stopped", e);
        }
    }

    /** Waits until every replica has applied a new write, so that it has reported all earlier entries. */
    void awaitAgreement() {
        writeUntilAcknowledged();
        long latest = appliedIndices().max().orElseThrow();
        writeUntil(() -> appliedIndices().allMatch(index -> index > latest));
    }

    private LongStream appliedIndices() {
        return nodes.stream().mapToLong(node -> node.replica().getInfo().getLastAppliedIndex());
    }

    /** Describes each committed entry that has changed. */
    List<String> changes() {
        return ledger.changes();
    }

    int acknowledgedWrites() {
        return acknowledged.get();
    }

    int installedSnapshots() {
        return nodes.stream()
                .mapToInt(node -> node.machine().installedSnapshots())
                .sum();
    }

    long term() {
        return nodes.stream()
                .mapToLong(node -> node.replica().getInfo().getCurrentTerm())
                .max()
                .orElseThrow();
    }

    @Override
    public void close() throws IOException {
        faults.repair();
        ratis.close();
    }
}
