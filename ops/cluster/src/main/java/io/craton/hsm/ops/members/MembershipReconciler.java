package io.craton.hsm.ops.members;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.NotLeaderException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.replica.RaftNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the groups that this node leads towards the target membership, one change at a time, checking every second. It
 * keeps no state that the next leader needs: the target is the membership of {@code meta} and the {@link
 * PendingMembers}. A node is added to {@code meta} first, and removed from it last. {@link #reconcile} must
 * run on one thread; the other methods are thread-safe.
 */
public final class MembershipReconciler {
    /** Timeout for one membership change. A failed change is retried a second later. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration AGREEMENT_TIMEOUT = Duration.ofSeconds(2);

    /** How long a responsive node gets to hand over its applications and leadership before it is removed. */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(30);

    private static final Logger LOG = LoggerFactory.getLogger(MembershipReconciler.class);

    /** The pending changes, as read by this node while it led {@code meta} in the given term. */
    private record Read(long term, PendingMembers pending) {}

    private final RaftNode raft;
    private final MemberKeyService keys;
    private final Supplier<List<NodeAnswer>> nodes;
    private final Supplier<Optional<AgreedState<PendingMembers, MembershipEvent>>> agreed;
    private final Map<GroupId, LearnerTracker> caughtUp = new HashMap<>();
    private final Map<GroupId, String> blocked = new HashMap<>();
    private final Map<String, Long> leavingSince = new HashMap<>();
    private final Set<GroupId> inProgress = ConcurrentHashMap.newKeySet();
    private volatile Optional<Read> read = Optional.empty();

    /**
     * @param nodes the last known status of all nodes
     * @param agreed the replicated set of pending additions and removals; empty while it is unavailable
     */
    public MembershipReconciler(
            RaftNode raft,
            MemberKeyService keys,
            Supplier<List<NodeAnswer>> nodes,
            Supplier<Optional<AgreedState<PendingMembers, MembershipEvent>>> agreed) {
        this.raft = raft;
        this.keys = keys;
        this.nodes = nodes;
        this.agreed = agreed;
    }

    /** Runs the next step for every group that this node leads. Waits at most two seconds for a majority. */
    public void reconcile() {
        read = leads(GroupId.META) ? readPending() : Optional.empty();
        List<NodeAnswer> answers = nodes.get();
        Optional<TargetMembership> target = TargetMembership.of(answers);
        target.ifPresent(it -> trackLeaving(it, System.nanoTime()));
        for (GroupId group : raft.groups()) {
            if (!leads(group)) {
                caughtUp.remove(group);
                blocked.remove(group);
            } else if (!inProgress.contains(group)) {
                wanted(group, target).ifPresent(it -> step(group, it, answers));
            }
        }
        agreed.get().ifPresent(state -> clear(state, answers));
    }

    /**
     * The target of a group. {@code meta} uses the state just read; token groups use what the leader of {@code meta}
     * reports.
     */
    private Optional<TargetMembership> wanted(GroupId group, Optional<TargetMembership> reported) {
        if (!group.equals(GroupId.META)) {
            return reported;
        }
        return read.map(
                it -> new TargetMembership(peers(group).keySet(), it.pending().leaving()));
    }

    private Optional<Read> readPending() {
        try {
            long term = raft.status(GroupId.META).term();
            Optional<AgreedState<PendingMembers, MembershipEvent>> state = agreed.get();
            return state.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            new Read(term, state.get().follow(AGREEMENT_TIMEOUT).inEpoch(raft.epoch(GroupId.META))));
        } catch (AgreedState.UnavailableException e) {
            LOG.debug("cannot read the pending changes of members: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private void trackLeaving(TargetMembership target, long nowNanos) {
        leavingSince.keySet().retainAll(target.leaving().keySet());
        target.leaving().keySet().forEach(name -> leavingSince.putIfAbsent(name, nowNanos));
    }

    private void step(GroupId group, TargetMembership target, List<NodeAnswer> answers) {
        GroupProgress progress;
        try {
            progress = raft.progress(group);
        } catch (NotLeaderException e) {
            return; // the new leader continues
        }
        long now = System.nanoTime();
        LearnerTracker learners = caughtUp.computeIfAbsent(group, _ -> new LearnerTracker());
        learners.update(progress, now);
        NextStep next = new NextStep(
                progress,
                target,
                peers(group),
                name -> learners.isCaughtUp(name, now),
                name -> !name.equals(raft.name()) && isRemovable(group, name, answers, now));
        switch (next.answer()) {
            case NextStep.Answer.Nothing _ -> blocked.remove(group);
            case NextStep.Answer.Blocked(String reason) -> {
                if (!reason.equals(blocked.put(group, reason))) {
                    LOG.warn("membership change of group {} is blocked: {}", group, reason);
                }
            }
            case NextStep.Answer.Change(MembershipChange change) -> {
                blocked.remove(group);
                begin(group, change);
            }
        }
    }

    private void begin(GroupId group, MembershipChange change) {
        inProgress.add(group);
        LOG.info("{}: {} {}", group, describe(change), change.name());
        var _ = raft.change(group, change, CHANGE_TIMEOUT).whenComplete((_, failure) -> {
            inProgress.remove(group);
            if (failure == null) {
                LOG.info("{}: done: {} {}", group, describe(change), change.name());
            } else {
                LOG.warn("{}: failed: {} {}: {}", group, describe(change), change.name(), failure.toString());
            }
        });
    }

    private static String describe(MembershipChange change) {
        return switch (change) {
            case MembershipChange.AddLearner _ -> "adding learner";
            case MembershipChange.Promote _ -> "promoting learner";
            case MembershipChange.Remove _ -> "removing";
        };
    }

    /** The nodes that may be added to a group. A token group takes only members of {@code meta}. */
    private Map<String, RaftPeer> peers(GroupId group) {
        return (group.equals(GroupId.META) ? pending() : PendingMembers.NONE).peers(raft.members(GroupId.META));
    }

    /**
     * Whether a node can be removed: it is idle, does not respond or has used up its handover time. Removal from meta
     * also requires that it has left all token groups.
     */
    private boolean isRemovable(GroupId group, String name, List<NodeAnswer> answers, long nowNanos) {
        if (group.equals(GroupId.META) && !isOutOfTokenGroups(name, answers)) {
            return false;
        }
        Optional<NodeDescription> node = TargetMembership.described(name, answers);
        if (node.isEmpty()) {
            return true;
        }
        boolean idle = !node.get().serving()
                && node.get().groups().stream().noneMatch(it -> it.role() == NodeDescription.Role.LEADER);
        Long since = leavingSince.get(name);
        return idle || since == null || nowNanos - since >= HANDOVER_TIMEOUT.toNanos();
    }

    private boolean isOutOfTokenGroups(String name, List<NodeAnswer> answers) {
        return raft.groups().stream()
                .filter(it -> !it.equals(GroupId.META))
                .allMatch(group -> TargetMembership.leaderOf(group, answers)
                        .filter(it -> it.members().stream()
                                .noneMatch(member -> member.name().equals(name)))
                        .isPresent());
    }

    /** Records the changes that are complete, and revokes the key of each node that has left all groups. */
    private void clear(AgreedState<PendingMembers, MembershipEvent> state, List<NodeAnswer> answers) {
        try {
            for (String name : pending().joining().keySet()) {
                // A learner is listed before its entry is committed, but is promoted only afterwards.
                if (raft.voters(GroupId.META).contains(name)) {
                    record(state, new MembershipEvent.Added(name));
                }
            }
            for (String name : pending().leaving().keySet()) {
                if (!inProgress.contains(GroupId.META)
                        && !names(GroupId.META).contains(name)
                        && isOutOfTokenGroups(name, answers)) {
                    keys.revoke(name);
                    record(state, new MembershipEvent.Removed(name));
                    LOG.info("node {} has been removed from all groups", name);
                }
            }
        } catch (AgreedState.UnavailableException e) {
            LOG.warn("cannot record a completed change of members, will retry: {}", e.getMessage());
        }
    }

    private static void record(AgreedState<PendingMembers, MembershipEvent> state, MembershipEvent event)
            throws AgreedState.UnavailableException {
        state.change(AGREEMENT_TIMEOUT, _ -> new AgreedState.Change<>(List.of(event), event));
    }

    private Set<String> names(GroupId group) {
        return raft.members(group).stream().map(RaftMember::name).collect(Collectors.toUnmodifiableSet());
    }

    private boolean leads(GroupId group) {
        return raft.status(group).role() == GroupStatus.Role.LEADER;
    }

    private PendingMembers pending() {
        return read.map(Read::pending).orElse(PendingMembers.NONE);
    }

    /** Whether the leader of {@code meta} reports that this node is being removed. */
    public boolean isBeingRemoved() {
        return TargetMembership.of(nodes.get())
                .filter(it -> it.leaves(raft.name()))
                .isPresent();
    }

    /** Whether the leader of {@code meta} no longer lists this node as a member. */
    public boolean isRemoved() {
        return TargetMembership.of(nodes.get())
                .filter(it -> !it.members().contains(raft.name()))
                .isPresent();
    }

    /** The members of a group for {@link NodeDescription}; empty unless this node leads the group. Those of {@code meta} include the nodes that are still copying its log. */
    public List<NodeDescription.Member> describe(GroupId group) {
        boolean meta = group.equals(GroupId.META);
        Optional<Read> now = read.filter(it -> it.term() == raft.status(group).term());
        if (!leads(group) || meta && now.isEmpty()) {
            return List.of();
        }
        PendingMembers pending = meta ? now.orElseThrow().pending() : PendingMembers.NONE;
        try {
            GroupProgress progress = raft.progress(group);
            SortedMap<String, GroupProgress.Member> members = new TreeMap<>();
            pending.joining()
                    .forEach((name, peer) -> members.put(
                            name, new GroupProgress.Member(new RaftMember(peer, RaftMember.Role.LEARNER), -1, -1)));
            progress.members().forEach(it -> members.put(it.member().name(), it));
            return members.values().stream()
                    .map(it -> new NodeDescription.Member(
                            it.member().name(),
                            it.member().role() == RaftMember.Role.VOTER,
                            stay(pending.leaving().get(it.member().name())),
                            Math.max(0, progress.lastIndex() - it.matchIndex()),
                            it.lastContactMillis()))
                    .toList();
        } catch (NotLeaderException e) {
            return List.of();
        }
    }

    private static NodeDescription.MemberStatus stay(@Nullable Boolean force) {
        if (force == null) {
            return NodeDescription.MemberStatus.STAYS;
        }
        return force ? NodeDescription.MemberStatus.LEAVES_BY_FORCE : NodeDescription.MemberStatus.LEAVES;
    }
}
