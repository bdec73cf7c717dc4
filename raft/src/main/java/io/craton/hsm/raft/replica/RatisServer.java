package io.craton.hsm.raft.replica;

import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.membership.GroupMembers;
import io.craton.hsm.raft.membership.PeerRecords;
import io.craton.hsm.raft.storage.DataDirectory;
import io.craton.hsm.raft.storage.Disk;
import io.craton.hsm.raft.storage.JournalStateMachine;
import io.craton.hsm.raft.storage.VoteFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the Ratis server and its groups. Every startup failure is reported as a one-line message. */
final class RatisServer implements AutoCloseable {
    /** Opening one group's log and database takes well under a second per 10 000 entries. */
    private static final long GROUP_START_SECONDS = 120;

    private static final int START_ATTEMPTS = 3;

    /** Timeout of a snapshot request. A request that times out is repeated later. */
    private static final long SNAPSHOT_MILLIS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(RatisServer.class);

    private final RaftSettings settings;
    private final DataDirectory directory;
    private final Followers followers = new Followers();
    private final Recoveries recoveries;
    private final AdaptiveTimeouts timeouts;
    private final Map<RaftGroupId, JournalStateMachine> machines = new ConcurrentHashMap<>();
    private final SortedMap<GroupId, GroupReplica> replicas = new ConcurrentSkipListMap<>();
    private final LearnerTimers timers;
    private final ElectionTimers elections;
    private final SharedHeartbeats heartbeats;
    private final TermClient terms;
    private final RaftServer server;
    private volatile boolean removed;

    private RatisServer(RaftSettings settings, DataDirectory directory, Duration settling) throws IOException {
        this.settings = settings;
        this.directory = directory;
        this.recoveries = new Recoveries(settling);
        this.timeouts = new AdaptiveTimeouts(ElectionTimeouts.of(settings), followers);
        this.timers = new LearnerTimers(new ThreadGroup(settings.self()));
        PeerChannels channels = new PeerChannels(settings);
        this.elections = new ElectionTimers(recoveries, timeouts.leaders());
        this.heartbeats = new SharedHeartbeats(settings, channels, elections);
        this.terms = new TermClient(settings, channels);
        this.server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(settings.self()))
                .setThreadGroup(timers.threads())
                .setStateMachineRegistry(this::machine)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(RatisConfiguration.properties(settings))
                .setParameters(parameters())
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
                if (attempt == START_ATTEMPTS || !isMetadataRace(e)) {
                    throw e;
                }
                LOG.warn("retrying the start of the Raft server: {}", e.getMessage());
            }
        }
    }

    /**
     * In Ratis 3.3.0, two threads can replace the metadata of a new group at the same time through one temporary file.
     * The second thread then fails because the file is gone.
     */
    static boolean isMetadataRace(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NoSuchFileException
                    && String.valueOf(cause.getMessage()).contains("raft-meta.conf.tmp")) {
                return true;
            }
        }
        return false;
    }

    private static RatisServer startOnce(RaftSettings settings, Duration settling) {
        if (settings.tls() != null) {
            StartFailures.checkPort(settings.listener());
        }
        DataDirectory directory = DataDirectory.prepare(settings);
        RatisServer starting;
        try {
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
            return starting;
        } catch (IOException | RuntimeException e) {
            starting.abandon();
            throw StartFailures.refused(settings, e);
        }
    }

    boolean wasRemoved() {
        return removed;
    }

    TermClient terms() {
        return terms;
    }

    /** Replicas of all groups, by group. */
    SortedMap<GroupId, GroupReplica> replicas() {
        return Collections.unmodifiableSortedMap(replicas);
    }

    private void join(GroupId group) throws IOException {
        RaftGroupId raftGroup = RaftGroupId.valueOf(group.uuid(settings.clusterName()));
        boolean recovering = recovering(group, raftGroup);
        JournalStateMachine machine = new JournalStateMachine(
                group, settings.clusterName(), directory.journal(group), Disk.REAL, new Host(group, raftGroup));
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
        CommitSignal.install(division);
        replicas.put(group, new GroupReplica(group, raftGroup, server, machine, followers, recoveries, terms));
    }

    /**
     * Whether a replica must recover: it is empty although no cluster is being created, or an earlier recovery was
     * interrupted. An interrupted recovery restarts from scratch. This is safe because none of its data counted towards
     * a quorum, and necessary because a partial log may contain an old configuration with too few members.
     */
    private boolean recovering(GroupId group, RaftGroupId raftGroup) throws IOException {
        if (directory.recovering(group)) {
            directory.discard(group, raftGroup.getUuid());
        } else {
            VoteFiles.check(directory.current(raftGroup.getUuid()));
            if (settings.tls() == null || directory.founding() || directory.holds(raftGroup.getUuid())) {
                return false;
            }
            directory.beginRecovery(group);
        }
        LOG.warn(
                "the local replica of {} is empty; it cannot vote until {} is a member and has caught up with the leader",
                group,
                settings.self());
        recoveries.begin(
                raftGroup,
                () -> Optional.ofNullable(replicas.get(group))
                        .flatMap(r -> r.members().find(settings.self()))
                        .isPresent());
        return true;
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
            check.run();
        });
    }

    /** Ends completed recoveries. Call periodically until it returns false: no recovery begins after the start. */
    boolean checkRecoveries() {
        replicas.values().stream().filter(GroupReplica::recovering).forEach(this::checkRecovery);
        return !recoveries.none();
    }

    private void checkRecovery(GroupReplica replica) {
        if (replica.leads()) {
            LOG.error(
                    "{} elected itself from an old configuration during its recovery and stops; restart the node to recover it",
                    replica.group());
            end(replica.group());
        } else if (replica.hasRecovered()) {
            try {
                directory.recovered(replica.group());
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

    /** Closes a replica on a new thread, because closing may wait for the calling thread. */
    private void end(GroupId group) {
        Thread.ofPlatform().daemon().name("raft-end-" + group).start(() -> {
            try {
                server.getDivision(RaftGroupId.valueOf(group.uuid(settings.clusterName())))
                        .close();
            } catch (IOException e) {
                LOG.error("cannot close {}: {}", group, e.getMessage());
            }
        });
    }

    private JournalStateMachine machine(RaftGroupId raftGroup) {
        JournalStateMachine machine = machines.get(raftGroup);
        if (machine == null) {
            throw new IllegalStateException(raftGroup + " is not a group of this cluster");
        }
        return machine;
    }

    private Parameters parameters() {
        RenewableTls tls = settings.tls();
        return tls == null
                ? new Parameters()
                : RatisConfiguration.parameters(
                        tls,
                        new NodeTransport.Node(
                                followers,
                                recoveries,
                                timeouts.leaders(),
                                heartbeats,
                                ElectionTimeouts.of(settings),
                                () -> removed = true),
                        new PeerCertificates(group -> PeerCertificates.Known.of(group, replicas.values(), settings)),
                        new TermService(settings.self(), this::reportedTerm));
    }

    private long reportedTerm(RaftGroupId group) {
        return replicas.values().stream()
                .filter(replica -> replica.raftGroup().equals(group))
                .mapToLong(GroupReplica::reportedTerm)
                .findFirst()
                .orElse(TermRound.NO_TERM);
    }

    /** Cleans up after a failed start. Ratis does not close the groups of a server that never started. */
    private void abandon() {
        for (GroupId group : replicas.keySet()) {
            try {
                server.getDivision(RaftGroupId.valueOf(group.uuid(settings.clusterName())))
                        .close();
            } catch (IOException e) {
                LOG.warn("{} did not close cleanly: {}", group, e.getMessage());
            }
        }
        close();
    }

    @Override
    public void close() {
        replicas.values().forEach(GroupReplica::close);
        terms.close();
        heartbeats.close();
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("the Raft server did not close cleanly: {}", e.getMessage());
        }
        timeouts.close();
    }

    /** Handles the callbacks of one replica. */
    private final class Host implements JournalStateMachine.Host {
        private final GroupId group;
        private final RaftGroupId raftGroup;

        Host(GroupId group, RaftGroupId raftGroup) {
            this.group = group;
            this.raftGroup = raftGroup;
        }

        @Override
        public void leadershipMayHaveChanged() {
            Optional.ofNullable(replicas.get(group)).ifPresent(r -> r.tracker().scheduleCheck());
        }

        @Override
        public void logFailed() {
            end(group);
        }

        @Override
        public void snapshotDue() {
            var _ = server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                            ClientId.randomId(), server.getId(), raftGroup, 0, SNAPSHOT_MILLIS))
                    .whenComplete((reply, failure) -> {
                        if (failure != null) {
                            LOG.warn("{}: the snapshot failed: {}", group, failure.toString());
                        }
                    });
        }
    }
}
