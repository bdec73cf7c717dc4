package io.craton.hsm.raft.replica;

import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.core.lease.LeaderSupport;
import io.craton.hsm.core.lease.TermRound;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.election.Followers;
import io.craton.hsm.raft.election.Recoveries;
import io.craton.hsm.raft.membership.GroupMembers;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.membership.MembershipStep;
import io.craton.hsm.raft.storage.JournalCodec;
import io.craton.hsm.raft.storage.JournalOp;
import io.craton.hsm.raft.storage.JournalStateMachine;
import io.craton.hsm.raft.storage.JournalStore;
import io.craton.hsm.raft.workaround.DroppedFollowers;
import io.craton.hsm.raft.workaround.RatisTransfers;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.RaftException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's replica of one group. It writes through the log, reads from the database and tracks the leader.
 *
 * <p>Reads are ordered by {@link LeadershipChecks} or {@linkplain JournalOp.Barrier barriers}, not by Ratis's ReadIndex. A leader that was paused
 * or partitioned, and has committed nothing since, answers a ReadIndex from an old acknowledgement, so the read may be
 * stale (Ratis 3.3.0, {@code ReadIndexHeartbeats}: an index that was acknowledged once needs no further heartbeat).
 * Ratis's leader lease is not safe either, because votes for a higher term are granted
 * while it is valid.
 */
public final class GroupReplica implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupReplica.class);

    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(3);

    private final GroupId group;
    private final RaftGroupId raftGroup;
    private final RaftPeerId self;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final JournalStateMachine machine;
    private final ReplicaHealth health;
    private final ReplicaSnapshots snapshots;
    private final Recoveries recoveries;
    private final GroupMembers members;
    private final LeadershipTracker tracker;
    private final EntryWriter writer;
    private final LeadershipChecks checks;
    private final LeaderSupport support;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();
    private final DroppedFollowers dropped = new DroppedFollowers(); // only on the timer's thread
    private final IdleLimit idleLimit = new IdleLimit(); // only on the timer's thread

    GroupReplica(
            GroupId group,
            RaftGroupId raftGroup,
            RaftServer server,
            JournalStateMachine machine,
            ReplicaHealth health,
            Followers followers,
            Recoveries recoveries,
            TermClient terms,
            LeaderSupport support)
            throws IOException {
        this.group = group;
        this.raftGroup = raftGroup;
        this.self = server.getId();
        this.server = server;
        this.division = server.getDivision(raftGroup);
        this.machine = machine;
        this.health = health;
        this.snapshots = new ReplicaSnapshots(group, division, machine);
        this.recoveries = recoveries;
        this.support = support;
        this.members = new GroupMembers(division, member -> followers.progress(raftGroup, member));
        this.tracker = new LeadershipTracker(group, this::leadership);
        this.writer = new EntryWriter("raft-write-" + group, this::submit);
        this.checks = new LeadershipChecks(this::electorate, (voter, answer) -> {
            if (voter.name().equals(self())) {
                answer.accept(reportedTerm());
            } else {
                terms.ask(raftGroup, voter, answer);
            }
        });
    }

    public GroupId group() {
        return group;
    }

    RaftGroupId raftGroup() {
        return raftGroup;
    }

    RaftServer.Division division() {
        return division;
    }

    String self() {
        return self.toString();
    }

    LeadershipTracker tracker() {
        return tracker;
    }

    GroupMembers members() {
        return members;
    }

    LeadershipChecks checks() {
        return checks;
    }

    LeaderSupport support() {
        return support;
    }

    /** @throws NotLeaderException unless this replica leads, and has announced that it is ready */
    void requireReadyLeader() {
        if (tracker().announced().readyTerm().isEmpty()) {
            throw notLeader();
        }
    }

    ReplicaHealth health() {
        return health;
    }

    boolean isAlive() {
        return !health.isStopped() && division.getInfo().isAlive();
    }

    public JournalStateMachine machine() {
        return machine;
    }

    public JournalStore store() {
        return machine.store();
    }

    public Optional<String> leader() {
        RaftPeerId leader = health.isStopped() ? null : division.getInfo().getLeaderId();
        return Optional.ofNullable(leader).map(RaftPeerId::toString);
    }

    /** Whether this replica started empty and does not count towards the quorum yet. */
    boolean recovering() {
        return recoveries.recovering(raftGroup);
    }

    /** Whether this replica is the leader, ready or not. */
    boolean leads() {
        return isAlive() && division.getInfo().isLeader();
    }

    boolean hasRecovered() {
        return recoveries.isComplete(
                raftGroup, machine.getLastAppliedTermIndex().getIndex());
    }

    void endRecovery() {
        recoveries.end(raftGroup);
    }

    /** Whether this node believes that it leads, and has applied everything that earlier leaders committed. */
    public boolean isReadyLeader() {
        return tracker.announced().readyTerm().isPresent();
    }

    /** Writes an operation bound to this leader's term. Fails at once if this node is not a ready leader. */
    public CompletableFuture<EntryWriter.Done> writeAsLeader(JournalOp op) {
        OptionalLong term = tracker.announced().readyTerm();
        if (term.isEmpty()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        return write(op.inTerm(term.getAsLong()));
    }

    /** Writes an operation without changing its term. Fails if this node is not the leader. */
    public CompletableFuture<EntryWriter.Done> write(JournalOp op) {
        try {
            return writer.write(JournalCodec.encode(op));
        } catch (JournalException.Invalid e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /**
     * Completes when this replica has applied everything committed before the call. Fails if this node is not the
     * leader.
     */
    public CompletableFuture<Void> barrier() {
        return writeAsLeader(new JournalOp.Barrier(JournalOp.ANY_TERM)).thenAccept(this::check);
    }

    /** See {@link RaftNode#confirmLeadership}. */
    CompletableFuture<Void> confirm(long term) {
        OptionalLong ready = tracker.announced().readyTerm();
        if (ready.isEmpty() || ready.getAsLong() != term) {
            return CompletableFuture.failedFuture(notLeader());
        }
        return checks.confirmedTerm()
                .thenCompose(confirmed -> confirmed == term
                        ? CompletableFuture.<Void>completedFuture(null)
                        : write(new JournalOp.Barrier(term)).thenAccept(this::check));
    }

    /** The term is read last: if this node still leads in it, the voters were read from the log of that term's leader. */
    private Optional<LeadershipChecks.Electorate> electorate() {
        List<RaftPeer> voters = refreshVoters();
        OptionalLong term = leadership().readyTerm();
        return term.isEmpty() || voters.isEmpty()
                ? Optional.empty()
                : Optional.of(new LeadershipChecks.Electorate(term.getAsLong(), self(), voters));
    }

    /** The voters, or none while they change. Called periodically, so that a new leader knows since when they are the same. */
    List<RaftPeer> refreshVoters() {
        List<RaftPeer> voters = members.settledVoters();
        if (!voters.isEmpty()) {
            support.refreshVoters(voters.stream().map(RaftPeer::name).collect(Collectors.toSet()), System.nanoTime());
        }
        return voters;
    }

    /** The answer to a leader that asks for the current term. A recovering replica may have forgotten a higher one. */
    TermRound.Answer reportedTerm() {
        return recovering() || !isAlive()
                ? TermRound.Answer.NONE
                : support.answer(division.getInfo()::getCurrentTerm, System.nanoTime());
    }

    private void check(EntryWriter.Done done) {
        Failures.check(group, done.outcome());
    }

    /**
     * Writes an empty entry if the group is idle: a follower that lost its disk catches up only after a new entry
     * (RATIS-2523). Called by one thread.
     */
    void writeIfIdle() {
        if (tracker.announced().readyTerm().isEmpty()) {
            idleLimit.reset();
        } else if (writer.idle().compareTo(idleLimit.after(members.progress(), System.nanoTime())) >= 0) {
            var _ = barrier(); // a failure shows up as a leadership change
        }
    }

    /**
     * Ends the term if Ratis has stopped replicating to a member. When adding a node fails, a leader permanently drops
     * every follower that has joined or reconnected since its election ({@code
     * LeaderStateImpl.ConfigurationStagingState.fail}, 3.3.0). The next term replicates to all members again. A transfer
     * would be refused while the addition is repeated, and needs a second voter. Called periodically by one thread.
     */
    void stepDownIfFollowersAreDropped() {
        // Not during a promotion: the election could need the vote of a learner that does not know of it yet.
        boolean mayStepDown = tracker.announced().readyTerm().isPresent()
                && !members.settledVoters().isEmpty();
        if (dropped.check(mayStepDown && !replicatesToAllMembers())) {
            LOG.warn("{}: replication to a member has stopped; stepping down", group);
            var _ = transferLeadership(null, STEP_DOWN_TIMEOUT); // repeated if it fails
        }
    }

    private boolean replicatesToAllMembers() {
        List<String> followers = division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList().stream()
                .map(follower -> follower.getId().getId().toStringUtf8())
                .toList();
        return members.current().stream()
                .map(RaftMember::name)
                .allMatch(name -> name.equals(self()) || followers.contains(name));
    }

    /** Runs one membership change on its own thread; see {@link RaftNode#change}. */
    CompletableFuture<Void> change(MembershipChange change, Duration deadline) {
        MembershipStep step = new MembershipStep(new MembershipLeader(this), members, change, deadline);
        return CompletableFuture.runAsync(
                step::run,
                task -> Thread.ofVirtual().name("raft-members-" + group).start(task));
    }

    CompletableFuture<RaftClientReply> setConfiguration(SetConfigurationRequest.Arguments arguments) {
        SetConfigurationRequest request =
                new SetConfigurationRequest(client, self, raftGroup, callIds.incrementAndGet(), arguments);
        try {
            return server.setConfigurationAsync(request);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** @param to null to step down and leave the choice to an election */
    CompletableFuture<Void> transferLeadership(@Nullable RaftPeerId to, Duration deadline) {
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                client, self, raftGroup, callIds.incrementAndGet(), to, deadline.toMillis());
        try {
            return RatisTransfers.start(division, request)
                    .orTimeout(deadline.toMillis() + 1000, TimeUnit.MILLISECONDS)
                    .thenAccept(reply -> {
                        if (!reply.isSuccess()) {
                            throw refused(reply);
                        }
                    });
        } catch (IOException e) {
            return CompletableFuture.failedFuture(Failures.journal(e));
        }
    }

    /**
     * The entries that wait to be synced, committed or applied. A stopped replica makes no progress either: if it counted
     * as healthy, the others could depose a leader although they cannot elect another.
     */
    List<Backlog> backlogs() {
        if (!isAlive()) {
            return List.of(new Backlog(Backlog.Work.REPLICA, group, 0));
        }
        RaftLog log = division.getRaftLog();
        TermIndex last = log.getLastEntryTermIndex();
        if (last == null) {
            return List.of();
        }
        long committed = log.getLastCommittedIndex();
        return Stream.of(
                        backlog(Backlog.Work.DISK, log.getFlushIndex(), last.getIndex()),
                        backlog(Backlog.Work.COMMIT, committed, leads() ? last.getIndex() : committed),
                        backlog(
                                Backlog.Work.APPLY,
                                machine.getLastAppliedTermIndex().getIndex(),
                                committed))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Backlog> backlog(Backlog.Work work, long doneIndex, long dueIndex) {
        return doneIndex < dueIndex ? Optional.of(new Backlog(work, group, doneIndex)) : Optional.empty();
    }

    ReplicaSnapshots snapshots() {
        return snapshots;
    }

    void takeSnapshot(Duration deadline) throws IOException {
        snapshots.take(deadline);
    }

    GroupStatus status() {
        DivisionInfo info = division.getInfo();
        boolean alive = isAlive() && server.getLifeCycleState().isRunning();
        return new GroupStatus(
                group,
                alive ? role(info) : GroupStatus.Role.OTHER,
                info.getCurrentTerm(),
                leader(),
                division.getRaftLog().getLastCommittedIndex(),
                machine.getLastAppliedTermIndex().getIndex(),
                machine.mark().state(),
                alive,
                recovering(),
                health.damage());
    }

    private static GroupStatus.Role role(DivisionInfo info) {
        return switch (info.getCurrentRole()) {
            case LEADER -> info.isLeaderReady() ? GroupStatus.Role.LEADER : GroupStatus.Role.LEADER_NOT_READY;
            case FOLLOWER -> GroupStatus.Role.FOLLOWER;
            case CANDIDATE -> GroupStatus.Role.CANDIDATE;
            case LISTENER, UNRECOGNIZED -> GroupStatus.Role.OTHER;
        };
    }

    private LeadershipTracker.Leadership leadership() {
        DivisionInfo info = division.getInfo();
        if (!isAlive()) {
            return LeadershipTracker.Leadership.NONE;
        }
        long term = info.getCurrentTerm();
        boolean ready = !recovering() && info.isLeaderReady() && info.getCurrentTerm() == term;
        return new LeadershipTracker.Leadership(ready ? OptionalLong.of(term) : OptionalLong.empty(), leader());
    }

    /** Submits a complete entry to Raft, bypassing the write queue. */
    CompletableFuture<EntryWriter.Committed> submit(byte[] entry) {
        // Ratis would refuse a follower too, but the attempt would count as support, and delay later revocations.
        if (recovering() || !division.getInfo().isLeader()) {
            return CompletableFuture.failedFuture(notLeader());
        }
        support.give(division.getInfo().getCurrentTerm(), System.nanoTime());
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(self)
                .setGroupId(raftGroup)
                .setCallId(callIds.incrementAndGet())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // Calling the division directly avoids the server's thread pool; the writer has its own thread.
            RaftClientAsynchronousProtocol direct =
                    division instanceof RaftClientAsynchronousProtocol replica ? replica : server;
            return direct.submitClientRequestAsync(request).thenApply(this::committed);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(Failures.journal(e));
        }
    }

    private EntryWriter.Committed committed(RaftClientReply reply) {
        if (!reply.isSuccess()) {
            throw refused(reply);
        }
        return new EntryWriter.Committed(
                reply.getLogIndex(), reply.getMessage().getContent().asReadOnlyByteBuffer());
    }

    JournalException refused(RaftClientReply reply) {
        RaftException reason = reply.getException();
        if (reply.getNotLeaderException() != null
                || reason instanceof LeaderNotReadyException
                || reason instanceof LeaderSteppingDownException) {
            return notLeader();
        }
        return new JournalException.Unavailable(
                group + ": " + (reason == null ? "refused without a reason" : reason.getMessage()));
    }

    /** Names the leader only if it is another node. */
    NotLeaderException notLeader() {
        return new NotLeaderException(group, leader().filter(l -> !l.equals(self.toString())));
    }

    @Override
    public void close() {
        tracker.close();
        writer.close();
    }
}
