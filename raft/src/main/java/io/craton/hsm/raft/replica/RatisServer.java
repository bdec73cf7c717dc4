package io.craton.hsm.raft.replica;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.election.AdaptiveTimeouts;
import io.craton.hsm.raft.election.ElectionTimeouts;
import io.craton.hsm.raft.election.ElectionTimers;
import io.craton.hsm.raft.election.Followers;
import io.craton.hsm.raft.election.LeaderWatch;
import io.craton.hsm.raft.election.Recoveries;
import io.craton.hsm.raft.membership.GroupMembers;
import io.craton.hsm.raft.membership.PeerRecords;
import io.craton.hsm.raft.storage.DataDirectory;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.JournalStateMachine;
import io.craton.hsm.raft.storage.PeerLogPositions;
import io.craton.hsm.raft.storage.ReplicaHost;
import io.craton.hsm.raft.transport.TermService;
import io.craton.hsm.raft.workaround.LatchedSignal;
import io.craton.hsm.raft.workaround.LearnerTimers;
import io.craton.hsm.raft.workaround.PrivateMember;
import io.craton.hsm.raft.workaround.RatisChannels;
import io.craton.hsm.raft.workaround.RatisLog;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the Ratis server and its groups. Every startup failure is reported as a one-line message. */
final class RatisServer implements AutoCloseable {
    /** Opening one group's log and database takes well under a second per 10 000 entries. */
    private static final long GROUP_START_SECONDS = 120;

    /** The wait for a replica that another thread is closing. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** How often Ratis tries to connect to a member that it does not reach. */
    private static final Duration CONNECT_INTERVAL = Duration.ofMillis(400);

    private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);

    private final RaftSettings settings;
    private final DataDirectory directory;
    private final Followers followers = new Followers();
    private final Recoveries recoveries;
    private final AdaptiveTimeouts timeouts;
    private final Map<RaftGroupId, JournalStateMachine> machines = new ConcurrentHashMap<>();
    private final SortedMap<GroupId, GroupReplica> replicas = new ConcurrentSkipListMap<>();

    /** Emptied by {@link #close}: native TLS contexts outlive the server, and would keep all replicas in memory. */
    private final AtomicReference<Collection<GroupReplica>> seenByTls = new AtomicReference<>(replicas.values());

    private final LearnerTimers timers;
    private final ElectionTimers elections;
    private final LeaderWatch watch;
    private final SharedHeartbeats heartbeats;
    private final TermClient terms;
    private final RollbackGuard guard;
    private final RaftServer server;

    /** The nodes that have sent anything since {@link #takeSenders}. */
    private final Set<String> senders = ConcurrentHashMap.newKeySet();

    private volatile boolean removed;

    /** Only on the thread of the heartbeats. */
    private long connectedNanos = System.nanoTime();

    private RatisServer(RaftSettings settings, DataDirectory directory, Duration settling) throws IOException {
        this.settings = settings;
        this.directory = directory;
        this.recoveries = new Recoveries(settling);
        this.timeouts = new AdaptiveTimeouts(ElectionTimeouts.of(settings), followers);
        this.timers = new LearnerTimers(new ThreadGroup(settings.self()));
        RenewableTls tls = settings.tls();
        PeerCertificates peers = tls == null ? null : new PeerCertificates(settings, tls, seenByTls::get);
        PeerChannels channels = new PeerChannels(peers);
        this.elections = new ElectionTimers(recoveries, timeouts.leaders());
        this.watch = new LeaderWatch(ElectionTimeouts.of(settings), timeouts, recoveries);
        this.heartbeats = new SharedHeartbeats(settings, channels, elections);
        this.terms = new TermClient(settings, channels);
        this.guard = new RollbackGuard(settings.self(), replicas.values(), PeerLogPositions.load(directory), channels);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(settings.self()))
                .setThreadGroup(timers.threads())
                .setStateMachineRegistry(this::machine)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(RatisConfiguration.properties(settings))
                .setParameters(parameters(peers))
                .build();
    }

    /**
     * @param settling see {@link Recoveries#settling}
     * @throws RaftStartException if the server does not start
     */
    static RatisServer start(RaftSettings settings, Duration settling) {
        for (int attempt = 1; ; attempt++) {
            try {
                return startOnce(settings, settling);
            } catch (RaftStartException e) {
                // Each group may turn out to be damaged once.
                if (attempt > settings.tokenGroups() + 1 || !(e.getCause() instanceof ReplicaStart.Marked)) {
                    throw e;
                }
                LOG.warn("retrying the start of the Raft server: {}", e.getMessage());
            }
        }
    }

    private static RatisServer startOnce(RaftSettings settings, Duration settling) {
        if (settings.tls() != null) {
            StartFailures.checkPort(settings.listener());
        }
        DataDirectory directory = DataDirectory.prepare(settings);
        RatisServer starting;
        try {
            PrivateMember.requireAll();
            starting = new RatisServer(settings, directory, settling);
        } catch (IOException | RuntimeException e) {
            throw StartFailures.refused(settings, e);
        }
        try {
            starting.timeouts.start();
            RatisConfiguration.setForGroups(starting.server.getProperties(), directory.log());
            for (int index = 0; index <= settings.tokenGroups(); index++) {
                starting.join(new GroupId(index));
            }
            if (directory.founding()) {
                directory.founded();
            }
            starting.server.start();
            starting.guard.start();
            return starting;
        } catch (IOException | RuntimeException e) {
            starting.abandon();
            throw StartFailures.refused(settings, e);
        }
    }

    boolean wasRemoved() {
        return removed;
    }

    DataDirectory directory() {
        return directory;
    }

    /** The streams of heartbeats and term queries need no help: they open a new connection after any failure. */
    void reconnect() {
        if (server.getServerRpc() instanceof VotingRpc rpc) {
            RatisChannels.reconnect(rpc.services());
        }
    }

    RollbackGuard guard() {
        return guard;
    }

    LeaderWatch watch() {
        return watch;
    }

    AdaptiveTimeouts timeouts() {
        return timeouts;
    }

    Set<String> takeSenders() {
        Set<String> taken = Set.copyOf(senders);
        senders.removeAll(taken);
        return taken;
    }

    TermClient terms() {
        return terms;
    }

    /** Replicas of all groups, by group. */
    SortedMap<GroupId, GroupReplica> replicas() {
        return Collections.unmodifiableSortedMap(replicas);
    }

    private void join(GroupId group) throws IOException {
        ReplicaStart start = new ReplicaStart(settings, directory, group);
        ReplicaHealth health = new ReplicaHealth(group);
        try {
            join(group, health, start.prepare(health));
        } catch (IOException e) {
            throw start.failed(e);
        }
    }

    private void join(GroupId group, ReplicaHealth health, boolean recovering) throws IOException {
        RaftGroupId raftGroup = RaftGroupId.valueOf(group.uuid(settings.clusterName()));
        if (recovering) {
            beginRecovery(group, raftGroup);
        }
        JournalStateMachine machine = new JournalStateMachine(
                group, settings.clusterName(), directory.journal(group), Disk.REAL, new Host(group, raftGroup, health));
        machines.put(raftGroup, machine);
        GroupManagementRequest request = GroupManagementRequest.newAdd(
                ClientId.randomId(),
                server.getId(),
                group.index(),
                RaftGroup.valueOf(raftGroup, firstPeers(recovering)),
                false);
        try {
            RaftClientReply reply = server.groupManagementAsync(request).get(GROUP_START_SECONDS, TimeUnit.SECONDS);
            if (!reply.isSuccess()) {
                throw new IOException(group + " was refused", reply.getException());
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(group + " failed to start", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(group + " was interrupted while starting", e);
        }
        RaftServer.Division division = server.getDivision(raftGroup);
        timeouts.install(division);
        elections.add(division);
        watch.add(group, division);
        LatchedSignal.installForCommits(division);
        replicas.put(
                group,
                new GroupReplica(
                        group,
                        raftGroup,
                        server,
                        machine,
                        health,
                        followers,
                        recoveries,
                        terms,
                        timeouts.leaders().support(raftGroup)));
        // On a new thread, because closing waits for the thread that reports the fault.
        health.onStop(
                () -> Thread.ofPlatform().daemon().name("raft-end-" + group).start(division::close));
    }

    private void beginRecovery(GroupId group, RaftGroupId raftGroup) {
        LOG.warn(
                "the local replica of {} is empty; it cannot vote until {} is a member and has caught up with the leader",
                group,
                settings.self());
        recoveries.begin(
                raftGroup,
                () -> Optional.ofNullable(replicas.get(group))
                        .flatMap(r -> r.members().find(settings.self()))
                        .isPresent());
    }

    /**
     * The members that a replica assumes until its log has a configuration. A recovering replica starts as a learner
     * without peers.
     */
    private List<org.apache.ratis.protocol.RaftPeer> firstPeers(boolean recovering) {
        return recovering
                ? List.of(PeerRecords.learner(settings.selfPeer()))
                : settings.peers().stream().map(PeerRecords::of).toList();
    }

    SharedHeartbeats heartbeats() {
        return heartbeats;
    }

    /** Begins the work of every heartbeat interval. {@code check} is part of it, and must not block. */
    void startHeartbeats(Runnable check) {
        GroupMembers members =
                Objects.requireNonNull(replicas.get(GroupId.META)).members();
        timeouts.everyHeartbeat(() -> {
            heartbeats.send(members.current(), System.nanoTime());
            replicas.values().forEach(replica -> timers.stop(replica.division()));
            watch.checkSilence();
            check.run();
            connectToMembers(System.nanoTime());
        });
    }

    private void connectToMembers(long nowNanos) {
        if (nowNanos - connectedNanos < CONNECT_INTERVAL.toNanos()
                || !(server.getServerRpc() instanceof VotingRpc rpc)) {
            return;
        }
        connectedNanos = nowNanos;
        Set<RaftPeerId> others = replicas.values().stream()
                .flatMap(replica -> replica.members().current().stream())
                .map(member -> RaftPeerId.valueOf(member.name()))
                .filter(id -> !id.equals(server.getId()))
                .collect(Collectors.toSet());
        try {
            RatisChannels.connect(rpc.services(), others);
        } catch (IOException e) {
            LOG.debug("cannot connect to the other members: {}", e.toString());
        }
    }

    /** Ends completed recoveries. Call periodically until it returns false: no recovery begins after the start. */
    boolean checkRecoveries() {
        replicas.values().stream().filter(GroupReplica::recovering).forEach(this::checkRecovery);
        return !recoveries.none();
    }

    private void checkRecovery(GroupReplica replica) {
        if (replica.leads()) {
            replica.health().stop("it has elected itself from an old configuration during its recovery");
        } else if (replica.hasRecovered()
                && replica.isAlive()
                && replica.health().damage().isEmpty()) {
            try {
                directory.recovered(replica.group(), replica.raftGroup().getUuid());
                replica.health().endRebuild(TimeOfDay.CLOCK.instant());
                replica.endRecovery();
                LOG.info("the local replica of {} has recovered", replica.group());
            } catch (IOException e) {
                LOG.warn(
                        "{} has recovered, but its recovery marker cannot be removed: {}",
                        replica.group(),
                        e.getMessage());
            }
        }
    }

    private JournalStateMachine machine(RaftGroupId raftGroup) {
        JournalStateMachine machine = machines.get(raftGroup);
        if (machine == null) {
            throw new IllegalStateException(raftGroup + " is not a group of this cluster");
        }
        return machine;
    }

    private Parameters parameters(@Nullable PeerCertificates peers) {
        return peers == null
                ? new Parameters()
                : RatisConfiguration.parameters(
                        new NodeTransport.Node(
                                followers,
                                recoveries,
                                guard,
                                timeouts.leaders(),
                                watch,
                                heartbeats,
                                ElectionTimeouts.of(settings),
                                senders::add,
                                () -> removed = true),
                        peers,
                        new TermService(settings.self(), this::reportedTerm));
    }

    private TermRound.Answer reportedTerm(RaftGroupId group) {
        return replicas.values().stream()
                .filter(replica -> replica.raftGroup().equals(group) && !guard.abstains(group))
                .filter(replica -> replica.health().damage().isEmpty()) // see DamageHandler
                .map(GroupReplica::reportedTerm)
                .findFirst()
                .orElse(TermRound.Answer.NONE);
    }

    /** Cleans up after a failed start. Ratis does not close the groups of a server that never started. */
    private void abandon() {
        replicas.values().forEach(replica -> replica.division().close());
        close();
    }

    @Override
    public void close() {
        guard.close();
        replicas.values().forEach(GroupReplica::close);
        terms.close();
        heartbeats.close();
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("the Raft server did not close cleanly: {}", e.getMessage());
        }
        awaitClosedReplicas();
        timeouts.close();
        seenByTls.set(List.of());
    }

    /** Ratis does not wait for a replica that is already closing, although the next start needs its files. */
    private void awaitClosedReplicas() {
        long end = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        for (GroupReplica replica : replicas.values()) {
            DivisionInfo info = replica.division().getInfo();
            while (info.getLifeCycleState() == LifeCycle.State.CLOSING && System.nanoTime() - end < 0) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
    }

    /** Handles the callbacks of one replica. */
    private final class Host implements ReplicaHost {
        private final GroupId group;
        private final RaftGroupId raftGroup;
        private final ReplicaHealth health;

        Host(GroupId group, RaftGroupId raftGroup, ReplicaHealth health) {
            this.health = health;
            this.group = group;
            this.raftGroup = raftGroup;
        }

        @Override
        public void leadershipMayHaveChanged() {
            Optional.ofNullable(replicas.get(group)).ifPresent(r -> r.tracker().scheduleCheck());
        }

        @Override
        public void openLog(RaftStorage storage) throws IOException {
            RatisLog.open(
                    server.getDivision(raftGroup),
                    storage,
                    timeouts::storedVote,
                    failure -> health.stop("cannot store its vote: " + failure.getMessage()));
        }

        @Override
        public void failed(String reason) {
            health.stop(reason);
        }

        @Override
        public void damaged(String reason) {
            health.reportDamage(reason);
        }

        @Override
        public void applied(int bytes) {
            GroupReplica replica = replicas.get(group);
            if (replica != null) {
                replica.snapshots().applied(bytes);
            }
        }
    }
}
