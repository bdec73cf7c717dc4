package io.craton.hsm.raft.replica;

import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.FreePorts;
import io.craton.hsm.core.MemoryDirectories;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.storage.BootstrapMarker;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.JournalCodec;
import io.craton.hsm.raft.storage.JournalOp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Nodes n1, n2, … in this JVM, with real sockets, TLS, logs and databases under one directory. */
public final class TestCluster implements AutoCloseable {
    public static final GroupId G1 = new GroupId(1);

    /** Nothing listens there. */
    public static final int ACTOR_PORT = 1;

    /** Generous, for two busy cores. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Timeout of one attempt at a membership change, which may have to wait for another change. */
    public static final Duration ATTEMPT = Duration.ofSeconds(15);

    /** Settling time for a replica that lost its disk. Within one JVM, messages arrive at once or never. */
    static final Duration SETTLING = Duration.ofSeconds(1);

    /** Low enough to purge the logs of the shared cluster quickly, and high enough that most tests see no snapshot. */
    private static final long SHARED_SNAPSHOT_THRESHOLD = 400;

    private static final Logger LOG = LoggerFactory.getLogger(TestCluster.class);

    private static Optional<TestCluster> shared = Optional.empty();

    private final Path directory;
    private final SortedMap<String, RaftSettings> settings = new TreeMap<>();
    private final Map<String, RaftNode> running = new ConcurrentSkipListMap<>();

    /** Addresses are reused, because the other nodes remember them even after a node has left. */
    private final Map<String, RaftPeer> newcomers = new TreeMap<>();

    private TestCluster(Path directory) {
        this.directory = directory;
    }

    /** A cluster without nodes. */
    static TestCluster none() {
        return new TestCluster(Path.of(""));
    }

    static TestCluster of(Path directory, int nodes) {
        return of(directory, nodes, RaftSettings.DEFAULT_SNAPSHOT_THRESHOLD);
    }

    private static TestCluster of(Path directory, int nodes, long snapshotThreshold) {
        TestAuthority authority = TestAuthority.create(directory, "ca");
        List<RaftPeer> peers = new ArrayList<>();
        List<Integer> ports = freePorts(nodes);
        for (int i = 1; i <= nodes; i++) {
            peers.add(new RaftPeer("n" + i, "127.0.0.1", ports.get(i - 1), ACTOR_PORT));
        }
        TestCluster cluster = new TestCluster(directory);
        for (RaftPeer peer : peers) {
            TlsFiles tls = authority.issue(peer.name());
            RaftSettings of = cluster.settings(peer.name(), peers, tls, snapshotThreshold);
            found(of.dataDirectory());
            cluster.settings.put(peer.name(), of);
        }
        return cluster;
    }

    /**
     * The three nodes that the test classes of this JVM share, one class at a time. A test may stop, wipe and add
     * nodes, and must use its own persistence ids. Each call restores the cluster: it restarts stopped nodes and
     * removes added ones. If that fails, it creates a new cluster.
     */
    public static synchronized TestCluster shared() {
        if (shared.isPresent() && !shared.get().restore()) {
            LOG.info("the shared nodes are replaced");
            shared.get().discard();
            shared = Optional.empty();
        }
        if (shared.isEmpty()) {
            try {
                TestCluster started = of(MemoryDirectories.create(), 3, SHARED_SNAPSHOT_THRESHOLD);
                Runtime.getRuntime().addShutdownHook(new Thread(started::discard));
                shared = Optional.of(started.startAll());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return shared.get();
    }

    private boolean restore() {
        try {
            nodes().stream().filter(node -> !isAlive(node)).map(RaftNode::name).forEach(this::stop);
            startStopped();
            List<String> founders =
                    settings("n1").peers().stream().map(RaftPeer::name).toList();
            for (String name : List.copyOf(settings.keySet())) {
                if (!founders.contains(name)) {
                    dismiss(name);
                }
            }
            for (GroupId group : node("n1").groups()) {
                if (!leader(group).members(group).stream()
                        .map(RaftMember::name)
                        .toList()
                        .equals(founders)) {
                    return false;
                }
                await().atMost(PATIENCE)
                        .until(() -> nodes().stream()
                                .noneMatch(node -> node.status(group).recovering()));
                awaitEqualReplicas(group);
            }
            return true;
        } catch (CompletionException | ConditionTimeoutException e) {
            LOG.warn("the shared nodes are beyond repair: {}", e.toString());
            return false;
        }
    }

    /** Removes a node from its groups and deletes its data. */
    private void dismiss(String name) {
        for (GroupId group : node(name).groups()) {
            untilDone(group, new MembershipChange.Remove(name));
        }
        wipe(name);
        settings.remove(name);
    }

    private static boolean isAlive(RaftNode node) {
        return node.groups().stream().allMatch(group -> node.status(group).alive());
    }

    private void discard() {
        close();
        try {
            MemoryDirectories.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates and starts a node that can be added to the cluster. */
    public RaftPeer startNew(String name) {
        RaftSettings other = settings.firstEntry().getValue();
        RaftPeer peer = newcomers.computeIfAbsent(
                name, _ -> new RaftPeer(name, "127.0.0.1", freePorts(1).getFirst(), ACTOR_PORT));
        List<RaftPeer> peers = new ArrayList<>(other.peers());
        peers.add(peer);
        TlsFiles tls = TestAuthority.existing(directory, "ca").issue(name);
        settings.put(name, settings(name, peers, tls, other.snapshotThreshold()));
        start(name);
        return peer;
    }

    private RaftSettings settings(String name, List<RaftPeer> peers, TlsFiles tls, long snapshotThreshold) {
        return new RaftSettings(
                "test",
                name,
                peers,
                1,
                directory.resolve(name),
                TestAuthority.tls(tls),
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MIN,
                RaftSettings.DEFAULT_ELECTION_TIMEOUT_MAX,
                snapshotThreshold);
    }

    static void found(Path dataDirectory) {
        try {
            BootstrapMarker.create(dataDirectory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Starts all stopped nodes and waits until each has an entry in every group. Ratis ignores the vote of a node with
     * an empty log, so until then the loss of one more node would lose the majority.
     */
    TestCluster startAll() {
        startStopped();
        await().atMost(PATIENCE)
                .until(() -> nodes().stream()
                        .allMatch(n ->
                                n.groups().stream().allMatch(g -> n.status(g).appliedIndex() >= 0)));
        return this;
    }

    private void startStopped() {
        together(settings.keySet().stream().filter(n -> !running.containsKey(n)).toList(), this::start);
    }

    /** Runs in parallel, because nodes wait for their disks and for each other. */
    private static void together(Collection<String> nodes, Consumer<String> action) {
        CompletableFuture.allOf(nodes.stream()
                        .map(node -> CompletableFuture.runAsync(
                                () -> action.accept(node),
                                task -> Thread.ofPlatform().name("test-" + node).start(task)))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    public RaftNode start(String name) {
        return start(name, SETTLING);
    }

    /** Starts a wiped node that stays in recovery until it is restarted. */
    RaftNode startUnsettled(String name) {
        return start(name, Duration.ofDays(1));
    }

    private RaftNode start(String name, Duration settling) {
        RaftNode node = RaftNode.start(settings(name), settling);
        running.put(name, node);
        return node;
    }

    public void stop(String name) {
        RaftNode node = running.remove(name);
        if (node != null) {
            node.close();
        }
    }

    /** Does what the process of a node does when a replica has stopped. */
    RaftNode restartWhenAsked(String name) {
        await().atMost(PATIENCE).until(() -> node(name).storage().needsRestart());
        stop(name);
        return start(name);
    }

    /** Stops a node and deletes its data. */
    void wipe(String name) {
        stop(name);
        try {
            Disk.REAL.delete(directory(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public RaftSettings settings(String name) {
        return Optional.ofNullable(settings.get(name)).orElseThrow();
    }

    /** The data directory of a node. Its siblings are on the same file system. */
    public Path directory(String name) {
        return settings(name).dataDirectory();
    }

    /** Where Ratis keeps the node's log and snapshots of {@code group}. */
    Path log(String name, GroupId group) {
        return directory(name).resolve("log").resolve(group.uuid("test").toString());
    }

    public RaftNode node(String name) {
        return Optional.ofNullable(running.get(name)).orElseThrow();
    }

    public List<RaftNode> nodes() {
        return List.copyOf(running.values());
    }

    /** Waits until one running node is ready to lead. */
    public RaftNode leader(GroupId group) {
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> readyLeader(group), Optional::isPresent)
                .orElseThrow();
    }

    /** Repeats the transfer until it succeeds: on a busy machine, another node can win the election. */
    public void transferLeadership(GroupId group, String to) {
        await().atMost(PATIENCE)
                .until(() -> leader(group).name().equals(to)
                        || leader(group)
                                .transferLeadership(group, to, Duration.ofSeconds(10))
                                .handle((_, failure) -> failure == null)
                                .toCompletableFuture()
                                .join());
    }

    public RaftNode follower(GroupId group) {
        RaftNode leader = leader(group);
        return members(group).filter(n -> n != leader).findFirst().orElseThrow();
    }

    /** Running nodes that consider themselves members. */
    private Stream<RaftNode> members(GroupId group) {
        return nodes().stream()
                .filter(n -> n.members(group).stream().anyMatch(m -> m.name().equals(n.name())));
    }

    /** Whether the node has announced that it leads the group. */
    public static boolean isReady(RaftNode node, GroupId group) {
        return node.replica(group).tracker().announced().readyTerm().isPresent();
    }

    private Optional<RaftNode> readyLeader(GroupId group) {
        return nodes().stream()
                .filter(n -> isReady(n, group))
                .filter(n -> n.status(group).role() == GroupStatus.Role.LEADER)
                .findFirst();
    }

    /** Retries a change at the current leader until it succeeds, as an operator's tool does. */
    public void untilDone(GroupId group, MembershipChange change) {
        long until = System.nanoTime() + 2 * PATIENCE.toNanos();
        while (true) {
            try {
                leader(group)
                        .change(group, change, ATTEMPT)
                        .toCompletableFuture()
                        .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
                return;
            } catch (CompletionException e) {
                if (System.nanoTime() - until > 0) {
                    throw e;
                }
            }
        }
    }

    /** Takes a snapshot on every running replica. */
    public void takeSnapshots(GroupId group) {
        together(running.keySet(), name -> {
            try {
                node(name).replica(group).takeSnapshot(PATIENCE);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /**
     * Purges all current entries from the logs of the running replicas, so that a lagging node needs a snapshot. Ratis
     * purges whole segments and keeps the latest entries. This therefore changes the leader to start a new segment, and
     * then writes no-op entries.
     */
    public void cutLogs(GroupId group) {
        long end = leader(group).status(group).appliedIndex();
        await().atMost(PATIENCE).until(() -> {
            RaftNode leader = leader(group);
            leader.transferLeadership(group, follower(group).name(), PATIENCE)
                    .toCompletableFuture()
                    .handle((_, _) -> true)
                    .join();
            return leader(group) != leader;
        });
        int entries = (int) settings.firstEntry().getValue().snapshotThreshold();
        byte[] nothing = JournalCodec.entry(List.of(JournalCodec.encode(new JournalOp.Barrier(JournalOp.ANY_TERM))));
        await().atMost(PATIENCE).until(() -> {
            GroupReplica leader = leader(group).replica(group);
            CompletableFuture.allOf(Collections.nCopies(entries, nothing).stream()
                            .map(leader::submit)
                            .toArray(CompletableFuture[]::new))
                    .handle((_, _) -> true)
                    .join();
            takeSnapshots(group);
            // A leader may keep its log for the lagging node.
            long saved = leader.machine().getLatestSnapshot().getIndex();
            leader.division().getRaftLog().purge(saved).join();
            return running.keySet().stream().allMatch(name -> firstInLog(name, group) > end);
        });
    }

    private long firstInLog(String name, GroupId group) {
        try {
            return Disk.files(log(name, group).resolve("current")).stream()
                    .map(file -> file.getFileName().toString())
                    .filter(file -> file.startsWith("log_"))
                    .mapToLong(file -> Long.parseLong(file.replaceAll("log_(inprogress_)?([0-9]+).*", "$2")))
                    .min()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the running replicas of all members have applied the same entries, and checks that they agree on every byte. */
    public void awaitEqualReplicas(GroupId group) {
        await().atMost(PATIENCE)
                .until(() -> members(group)
                                .map(n -> n.replica(group).machine().mark())
                                .distinct()
                                .count()
                        == 1);
    }

    @Override
    public void close() {
        together(List.copyOf(running.keySet()), this::stop);
    }

    public static List<Integer> freePorts(int count) {
        return Stream.generate(FreePorts::take).limit(count).toList();
    }
}
