package io.craton.hsm.ops.members;

import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.ops.audit.AuditLogService;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupProgress;
import io.craton.hsm.raft.JournalException;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.membership.MembershipChange;
import io.craton.hsm.raft.membership.MembershipRules;
import io.craton.hsm.raft.replica.RaftNode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles requests to add or remove a node on the leader of {@code meta}. Each request is either recorded as one
 * durable change or rejected with the quorum calculation; {@link MembershipReconciler} does the rest. Thread-safe;
 * results complete on separate threads.
 */
public final class MembershipService {
    /** Shorter than the timeout of the node that forwards the request. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(8);

    /** Total timeout for a removal request; shorter than the timeout of the node that forwards it. */
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(11);

    /** How long to wait for an unresponsive node to return, or for a new leader to read the pending removals. */
    private static final Duration UNRESPONSIVE_WAIT = Duration.ofSeconds(6);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(MembershipService.class);
    private static final Executor THREADS = Thread.ofVirtual().name("craton-members-", 0)::start;

    private final RaftNode raft;
    private final MemberKeyService keys;
    private final MembershipReconciler reconciler;
    private final Supplier<List<NodeAnswer>> nodes;
    private final Supplier<Optional<AgreedState<Leaving, LeavingEvent>>> agreed;
    private final Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> auditTree;

    /** See {@link MembershipReconciler} for the other parameters. */
    public MembershipService(
            RaftNode raft,
            MemberKeyService keys,
            MembershipReconciler reconciler,
            Supplier<List<NodeAnswer>> nodes,
            Supplier<Optional<AgreedState<Leaving, LeavingEvent>>> agreed,
            Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> auditTree) {
        this.auditTree = auditTree;
        this.raft = raft;
        this.keys = keys;
        this.reconciler = reconciler;
        this.nodes = nodes;
        this.agreed = agreed;
    }

    public CompletionStage<MembersAnswer> add(NewNode node) {
        RaftPeer peer;
        try {
            peer = new RaftPeer(node.name(), node.host(), node.raftPort(), node.actorPort());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedStage(MembersAnswer.refused(String.valueOf(e.getMessage())));
        }
        Optional<RaftMember> sameAddress = raft.members(GroupId.META).stream()
                .filter(member -> !member.name().equals(peer.name()))
                .filter(member -> member.peer().host().equals(peer.host()) && !disjoint(member.peer(), peer))
                .findFirst();
        if (sameAddress.isPresent()) {
            return CompletableFuture.completedStage(
                    MembersAnswer.refused(sameAddress.get().name() + " already uses that host and port"));
        }
        boolean leaves = reconciler.describe(GroupId.META).stream()
                .anyMatch(member ->
                        member.name().equals(peer.name()) && member.stay() != NodeDescription.MemberStatus.STAYS);
        if (leaves) {
            return CompletableFuture.completedStage(
                    MembersAnswer.refused(peer.name() + " is being removed; add it again after the removal completes"));
        }
        boolean isMember = raft.members(GroupId.META).stream()
                .anyMatch(member -> member.name().equals(peer.name()));
        return CompletableFuture.supplyAsync(() -> isMember ? Optional.<MembersAnswer>empty() : admit(peer), THREADS)
                .thenCompose(refusal ->
                        refusal.isPresent() ? CompletableFuture.completedStage(refusal.get()) : addLearner(peer));
    }

    private Optional<MembersAnswer> admit(RaftPeer peer) {
        try {
            Optional<String> refusal = keys.admit(peer);
            if (refusal.isEmpty()) {
                // A new member brings a new log. The tree may know its name from before a restore or a removal.
                var _ = AuditLogService.renew(
                        auditTree
                                .get()
                                .orElseThrow(() -> new AgreedState.UnavailableException(
                                        "this node is starting or rejoining the cluster")),
                        peer.name());
            }
            return refusal.map(MembersAnswer::refused);
        } catch (AgreedState.UnavailableException e) {
            return Optional.of(MembersAnswer.unavailable(String.valueOf(e.getMessage())));
        }
    }

    private CompletionStage<MembersAnswer> addLearner(RaftPeer peer) {
        return raft.change(GroupId.META, new MembershipChange.AddLearner(peer), CHANGE_TIMEOUT)
                .handleAsync(
                        (_, failure) -> failure == null
                                ? MembersAnswer.agreed(peer.name()
                                        + " is being added: it becomes a voter in each group once it has caught up")
                                : failed(failure),
                        THREADS);
    }

    private static boolean disjoint(RaftPeer one, RaftPeer other) {
        Set<Integer> ports = Set.of(one.raftPort(), one.actorPort());
        return !ports.contains(other.raftPort()) && !ports.contains(other.actorPort());
    }

    private static MembersAnswer failed(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        LOG.warn("membership change failed: {}", cause.toString());
        String words = String.valueOf(cause.getMessage());
        return cause instanceof JournalException.Refused || cause instanceof JournalException.Invalid
                ? MembersAnswer.refused(words)
                : MembersAnswer.unavailable(words);
    }

    public CompletionStage<MembersAnswer> remove(String name, boolean force) {
        return CompletableFuture.supplyAsync(() -> removed(name, force), THREADS);
    }

    /**
     * Rejects the request at once if the obstacle is permanent, or after a short wait if another node is unresponsive.
     */
    private MembersAnswer removed(String name, boolean force) {
        if (raft.members(GroupId.META).stream().noneMatch(it -> it.name().equals(name))) {
            return MembersAnswer.refused("no member is named " + name);
        }
        long begun = System.nanoTime();
        while (true) {
            Map<GroupId, List<Member>> groups = groups();
            Optional<MembersAnswer> refusal = refusal(groups, name, force);
            if (refusal.isEmpty()) {
                return record(name, force, REMOVAL_TIMEOUT.minusNanos(System.nanoTime() - begun));
            }
            if (!isAnyoneSilentBut(name, groups) || System.nanoTime() - begun >= UNRESPONSIVE_WAIT.toNanos()) {
                return refusal.get();
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** The members of each group as reported by its leader; an empty list if there is no report yet. */
    private Map<GroupId, List<Member>> groups() {
        List<NodeAnswer> answers = nodes.get();
        Map<GroupId, List<Member>> members = new LinkedHashMap<>();
        for (GroupId group : raft.groups()) {
            members.put(
                    group,
                    group.equals(GroupId.META)
                            ? reconciler.describe(group)
                            : TargetMembership.leaderOf(group, answers)
                                    .map(NodeDescription.Group::members)
                                    .orElse(List.of()));
        }
        return members;
    }

    private static boolean isAnyoneSilentBut(String name, Map<GroupId, List<Member>> groups) {
        return groups.values().stream()
                .anyMatch(members -> members.isEmpty()
                        || members.stream().anyMatch(it -> !it.name().equals(name) && !answers(it)));
    }

    private Optional<MembersAnswer> refusal(Map<GroupId, List<Member>> groups, String name, boolean force) {
        for (Map.Entry<GroupId, List<Member>> group : groups.entrySet()) {
            if (group.getValue().isEmpty()) {
                return Optional.of(MembersAnswer.unavailable(
                        "no leader of group " + group.getKey() + " has reported its members yet"));
            }
            Optional<String> refusal = refusal(group.getValue(), name, force);
            if (refusal.isPresent()) {
                return Optional.of(MembersAnswer.refused(group.getKey() + ": " + refusal.get()));
            }
        }
        return Optional.empty();
    }

    /**
     * Treats nodes with a pending removal as already gone, so that concurrent removals cannot break the quorum
     * together.
     */
    private Optional<String> refusal(List<Member> members, String name, boolean force) {
        Set<String> others = reconciler.describe(GroupId.META).stream()
                .filter(it -> it.stay() != NodeDescription.MemberStatus.STAYS)
                .map(Member::name)
                .filter(it -> !it.equals(name))
                .collect(Collectors.toUnmodifiableSet());
        return switch (MembershipRules.judge(
                names(members, it -> it.voter() && !others.contains(it.name())),
                names(members, MembershipService::answers),
                new MembershipChange.Remove(name))) {
            case MembershipRules.Verdict.Go _ -> Optional.empty();
            case MembershipRules.Verdict.NeedsForce(String reason) ->
                force ? Optional.empty() : Optional.of(reason + " (use force to remove it anyway)");
            case MembershipRules.Verdict.Refused(String reason) -> Optional.of(reason);
        };
    }

    private static boolean answers(Member member) {
        return GroupProgress.isRecent(member.lastContactMillis());
    }

    private static Set<String> names(List<Member> members, Predicate<Member> which) {
        return members.stream().filter(which).map(Member::name).collect(Collectors.toUnmodifiableSet());
    }

    private MembersAnswer record(String name, boolean force, Duration deadline) {
        Optional<AgreedState<Leaving, LeavingEvent>> state = agreed.get();
        if (state.isEmpty()) {
            return MembersAnswer.unavailable("this node is starting or rejoining the cluster");
        }
        try {
            LeavingEvent event = new LeavingEvent.Leaves(name, force);
            state.get()
                    .change(
                            deadline,
                            now -> new AgreedState.Change<>(
                                    now.after(event).equals(now) ? List.of() : List.of(event), event));
            return MembersAnswer.agreed(
                    name
                            + " is being removed: it hands over its work, then leaves every group. Its audit log is on no other node, so keep its directory 'audit' unless you have exported all of it");
        } catch (AgreedState.UnavailableException e) {
            return MembersAnswer.unavailable(String.valueOf(e.getMessage()));
        }
    }
}
