package io.craton.hsm.raft.replica;

import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.LeadershipListener;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.StorageStatus;
import io.craton.hsm.raft.election.Recoveries;
import io.craton.hsm.raft.membership.MembersListener;
import io.craton.hsm.raft.membership.MembersTracker;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.storage.ForcedNewCluster;
import io.craton.hsm.raft.workaround.FailedUpdater;
import io.craton.hsm.raft.workaround.RatisStaging;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Raft replicas of one node, one for each group. Thread-safe. Results complete on Raft threads, so dependent stages
 * must not block.
 */
public final class RaftNode implements AutoCloseable {
    /** Interval of the check for the end of a recovery. */
    private static final Duration RECOVERY_CHECK_INTERVAL = Duration.ofMillis(100);

    /** Interval of the check for idle groups: half of the shortest idle limit. */
    private static final Duration IDLE_CHECK_INTERVAL = IdleLimit.UNSETTLED.dividedBy(2);

    /** Threads that read databases for recovering actors. */
    private static final int READERS = 4;

    /** Maximum number of queued reads. Pekko runs only a few dozen recoveries at once. */
    private static final int MAX_WAITING_READS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    private final RaftSettings settings;
    private final RatisServer server;
    private final SortedMap<GroupId, GroupReplica> replicas;
    private final ThreadPoolExecutor readers;
    private final ScheduledThreadPoolExecutor timer;
    private final MembersTracker membersTracker;
    private final List<DamageHandler> damageHandlers;
    private final Scrubber scrubber;

    private RaftNode(RaftSettings settings, RatisServer server) {
        this.settings = settings;
        this.server = server;
        this.replicas = server.replicas();
        this.damageHandlers = replicas.values().stream()
                .map(replica -> new DamageHandler(replica, server.terms(), server.directory()))
                .toList();
        this.scrubber = new Scrubber(replicas.values());
        this.readers = new ThreadPoolExecutor(
                READERS,
                READERS,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(MAX_WAITING_READS),
                Thread.ofPlatform().daemon().name("raft-read-", 0).factory());
        readers.allowCoreThreadTimeOut(true);
        this.membersTracker =
                new MembersTracker(() -> replica(GroupId.META).members().current());
        this.timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("raft-timer").factory());
    }

    /**
     * Starts this node's replica of every group and returns once they are running. Does not wait for a leader.
     *
     * @throws RaftStartException if the port is in use, the TLS material is invalid, the data directory belongs to
     *     another node or cluster, or a replica is damaged and has too few other members to be rebuilt from
     */
    public static RaftNode start(RaftSettings settings) {
        return start(settings, Recoveries.settling());
    }

    /**
     * For tests, where no message outlives its sender: replicas that lost their disk can use a shorter settling time.
     */
    static RaftNode start(RaftSettings settings, Duration settling) {
        RaftNode node = new RaftNode(settings, RatisServer.start(settings, settling));
        node.schedule();
        return node;
    }

    private void schedule() {
        server.startHeartbeats(this::checkChanges);
        timer.execute(this::checkRecoveries);
        long idleMillis = IDLE_CHECK_INTERVAL.toMillis();
        var _ = timer.scheduleWithFixedDelay(this::checkGroups, idleMillis, idleMillis, TimeUnit.MILLISECONDS);
    }

    /** Catches the changes that Ratis does not report. */
    private void checkChanges() {
        replicas.values().forEach(replica -> FailedUpdater.stop(replica.division()));
        replicas.values().forEach(replica -> replica.tracker().checkIfChanged());
        membersTracker.scheduleCheck();
    }

    private void checkRecoveries() {
        if (server.checkRecoveries()) {
            var _ = timer.schedule(this::checkRecoveries, RECOVERY_CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void checkGroups() {
        server.terms().expire();
        for (GroupReplica replica : replicas.values()) {
            try {
                var _ = replica.refreshVoters();
                replica.writeIfIdle();
                replica.stepDownIfFollowersAreDropped();
                RatisStaging.check(replica.division());
            } catch (RuntimeException e) {
                LOG.warn("{}: the periodic check failed: {}", replica.group(), e.toString());
            }
        }
        try {
            damageHandlers.forEach(DamageHandler::check);
        } catch (RuntimeException e) {
            LOG.warn("the check of damaged replicas failed: {}", e.toString());
        }
    }

    /**
     * Stops a replica that must not vote any more, for example because it has forgotten entries. {@link #storage} then
     * asks for a restart, which sets its files aside and rebuilds it from the other nodes. The files are deleted only
     * when that has succeeded. Does not block.
     *
     * @param reason one line for operators, without secrets
     */
    public void distrust(GroupId group, String reason) {
        replica(group).health().distrust(reason);
    }

    /** Starts to check the files of all replicas in the background, until this node is closed. Call once. */
    public void startScrub() {
        scrubber.start();
    }

    Scrubber scrubber() {
        return scrubber;
    }

    /** The condition of the replicas' files. Reads only memory. */
    public StorageStatus storage() {
        return new StorageStatus(
                Stream.concat(
                                groups().stream().flatMap(group -> guard().forkOf(group).stream()),
                                damageHandlers.stream().flatMap(it -> it.fault().stream()))
                        .toList(),
                replicas.values().stream()
                        .flatMap(replica -> replica.health().rebuild().stream())
                        .toList(),
                damageHandlers.stream().anyMatch(DamageHandler::needsRestart)
                        && damageHandlers.stream().noneMatch(DamageHandler::isUnmarked),
                scrubber.status());
    }

    /** Whether this node has no network, so that no other node has ever been a member. */
    public boolean isStandalone() {
        return settings.tls() == null;
    }

    /** The name of this node. */
    public String name() {
        return settings.self();
    }

    /** Whether a leader has answered a vote request of this node with the news that it is no longer a member. */
    public boolean wasRemoved() {
        return server.wasRemoved();
    }

    /**
     * Makes later calls to other nodes use new connections. Call when this node's key has changed, because the others
     * are going to refuse the old one, also on open connections. Does not block.
     */
    public void reconnect() {
        server.reconnect();
    }

    /** See {@code LeaderWatch.isCutOff}. Only a hint for clients: leases may still be valid. */
    public boolean isCutOff() {
        return server.watch().isCutOff();
    }

    /**
     * Replaces the leader of {@code group} if it is one of the {@code unhealthy} nodes, and a majority of the nodes is
     * told the same. Call again for as long as they are unhealthy. Does not block.
     */
    public void depose(GroupId group, Collection<String> unhealthy) {
        server.watch().depose(replica(group).raftGroup(), unhealthy);
    }

    /** From now on, these nodes are the last candidates when a leader fails. Tell all nodes the same. */
    public void standLast(Set<String> nodes) {
        server.watch().standLast(nodes);
    }

    /** The groups whose replica started empty, and does not count towards its quorum yet. */
    public List<GroupId> recovering() {
        return replicas.values().stream()
                .filter(GroupReplica::recovering)
                .map(GroupReplica::group)
                .toList();
    }

    /** The work that is waiting in the running replicas. */
    public List<Backlog> backlogs() {
        return replicas.values().stream()
                .flatMap(replica -> replica.backlogs().stream())
                .toList();
    }

    /** The nodes from which anything has arrived since the previous call. Each running member sends in every second. */
    public Set<String> takeSenders() {
        return server.takeSenders();
    }

    /** How long a follower on this node now waits for a silent leader. */
    public Duration silenceLimit() {
        return server.timeouts().silenceLimit();
    }

    RaftSettings settings() {
        return settings;
    }

    /** Every group, {@code meta} first. */
    public List<GroupId> groups() {
        return List.copyOf(replicas.keySet());
    }

    /** Registers a listener for all groups. It first receives the current state. */
    public void addListener(LeadershipListener listener) {
        replicas.values().forEach(replica -> replica.tracker().add(listener));
    }

    /** The leader of {@code group}, if this replica knows it. Cheap: reads one field. */
    public Optional<String> leader(GroupId group) {
        return replica(group).leader();
    }

    /**
     * Index of the last locally applied entry that changed persisted data in {@code group}. While it is unchanged, all
     * reads from this replica return the same results. Cheap: reads one field.
     */
    public long lastChange(GroupId group) {
        return replica(group).machine().lastChange();
    }

    /** The same for the data of one resident persistence id in {@code group}. */
    public long lastChange(GroupId group, String residentId) {
        return replica(group).machine().lastChange(residentId);
    }

    /** How often the group was restored or recovered. Valid once the replica has caught up. */
    public long epoch(GroupId group) {
        return replica(group).machine().store().epoch();
    }

    /**
     * Calls {@code listener} whenever {@link #lastChange} has advanced. It runs on the thread that applies entries, and
     * must neither block nor throw.
     *
     * @return removes the listener
     */
    public Runnable addChangeListener(GroupId group, Runnable listener) {
        return replica(group).machine().addChangeListener(listener);
    }

    /** The status of this node's replica of {@code group}. */
    public GroupStatus status(GroupId group) {
        return replica(group).status();
    }

    /**
     * Completes only if this node was the leader of {@code group} in {@code term} at some instant after the call, and
     * if the members that it knew at the call are committed. It asks the voters for their terms, which takes one round
     * trip and no disk; concurrent calls share a round. While the members change, or if no majority answers, it commits
     * an empty entry instead.
     *
     * @return completes normally, or fails with {@link NotLeaderException} or another {@link JournalException}
     */
    public CompletionStage<Void> confirmLeadership(GroupId group, long term) {
        return replica(group).confirm(term);
    }

    /**
     * A {@link System#nanoTime} since which no call of {@link #confirmLeadership} for a term below {@code term} can have
     * succeeded, on any node. Empty until the voters have answered this node in {@code term}.
     */
    public OptionalLong earlierTermsEndedNanos(GroupId group, long term) {
        return replica(group).checks().earlierTermsEndedNanos(term);
    }

    /**
     * Transfers the leadership of {@code group} to another node. This node must be the leader.
     *
     * @param deadline time after which the transfer is abandoned
     * @return completes when {@code toNode} is the leader, or fails with a {@link JournalException}
     */
    public CompletionStage<Void> transferLeadership(GroupId group, String toNode, Duration deadline) {
        if (!voters(group).contains(toNode)) {
            return CompletableFuture.failedFuture(new JournalException.Invalid("no voter is named " + toNode));
        }
        return replica(group).transferLeadership(RaftPeerId.valueOf(toNode), deadline);
    }

    /**
     * The members of {@code group} in the latest configuration of the local log, sorted by name. Empty on a node that
     * is waiting to be added.
     */
    public List<RaftMember> members(GroupId group) {
        return replica(group).members().current();
    }

    /** The names of those {@link #members} that have a vote. */
    public List<String> voters(GroupId group) {
        return members(group).stream()
                .filter(member -> member.role() == RaftMember.Role.VOTER)
                .map(RaftMember::name)
                .toList();
    }

    /** Registers a listener for the members of {@code meta}. It first receives the current members. */
    public void addMembersListener(MembersListener listener) {
        membersTracker.add(listener);
    }

    /**
     * Changes the membership of {@code group}. This node must be the leader. A change that is already in effect
     * completes at once, so retries are safe. A leader that is asked to remove itself transfers leadership and fails
     * with a {@link NotLeaderException} that names the new leader.
     *
     * @param deadline time after which the call fails; a change that has started may still take effect
     * @return completes when the new configuration is committed, or fails with {@link NotLeaderException}, with {@link
     *     JournalException.Refused} if the quorum would be lost, or with another {@link JournalException}
     */
    public CompletionStage<Void> change(GroupId group, MembershipChange change, Duration deadline) {
        return replica(group).change(change, deadline);
    }

    /**
     * The replication progress of each member of {@code group}.
     *
     * @throws NotLeaderException if this node is not the leader
     */
    public GroupProgress progress(GroupId group) {
        GroupReplica replica = replica(group);
        replica.requireReadyLeader();
        return replica.members().progress();
    }

    /**
     * Takes a snapshot of every group and copies it to {@code target}, in the format that {@link
     * ForcedNewCluster#fromSnapshots} reads. Each snapshot is consistent, but the groups are not captured at the same
     * instant. Blocks.
     *
     * @param target created if missing; must be on the file system of the node's data, because table files are
     *     hard-linked
     * @param deadline timeout for each group
     * @return the log position of each snapshot
     * @throws JournalException if a snapshot cannot be taken in time, for example because the replica is being rebuilt
     */
    public List<ForcedNewCluster.Position> copySnapshots(Path target, Duration deadline) throws IOException {
        List<ForcedNewCluster.Position> positions = new ArrayList<>();
        for (GroupReplica replica : replicas.values()) {
            positions.add(
                    new SnapshotCopy(replica).to(target.resolve(replica.group().toString()), deadline));
        }
        return positions;
    }

    /**
     * Creates a task that removes outdated records from this node's replica of {@code group}.
     *
     * @param outdated tests a serialized event or the start of a serialized snapshot; must be deterministic
     */
    public RecordPurge purge(GroupId group, Predicate<byte[]> outdated) {
        return new RecordPurge(replica(group), outdated);
    }

    RollbackGuard guard() {
        return server.guard();
    }

    /** Tests hold its monitor to silence this node. */
    SharedHeartbeats heartbeats() {
        return server.heartbeats();
    }

    /** @throws IllegalArgumentException when this node has no such group */
    public GroupReplica replica(GroupId group) {
        GroupReplica replica = replicas.get(group);
        if (replica == null) {
            throw new IllegalArgumentException("there is no group " + group);
        }
        return replica;
    }

    /** The executor for database reads. */
    public Executor readers() {
        return readers;
    }

    /** Stops all replicas. Listeners are notified that leadership is lost, and pending operations fail. */
    @Override
    public void close() {
        scrubber.close();
        timer.shutdownNow();
        membersTracker.close();
        server.close();
        readers.shutdown();
    }
}
