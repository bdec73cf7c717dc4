package io.craton.hsm.ops.members;

import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Member;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupProgress;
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

/**
 * Handles requests to add or remove a node on the leader of {@code meta}. Each request is either recorded as one
 * durable change or rejected with the quorum calculation; {@link MembershipReconciler} does the rest. Thread-safe;
 * results complete on separate threads.
 */
public final class MembershipService {
    /** Shorter than the timeout of the node that forwards the request. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(5);

    /** Total timeout for a removal request; shorter than the timeout of the node that forwards it. */
    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(11);

    /** How long to wait for an unresponsive node to return, or for a new leader to read the pending removals. */
    private static final Duration UNRESPONSIVE_WAIT = Duration.ofSeconds(6);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private static final Executor THREADS = Thread.ofVirtual().name("craton-members-", 0)::start;

    private final RaftNode raft;
    private final MemberKeyService keys;
    private final MembershipReconciler reconciler;
    private final Supplier<List<NodeAnswer>> nodes;
    private final Supplier<Optional<AgreedState<PendingMembers, MembershipEvent>>> agreed;
    private final Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> auditTree;

    /** See {@link MembershipReconciler} for the other parameters. */
    public MembershipService(
            RaftNode raft,
            MemberKeyService keys,
            MembershipReconciler reconciler,
            Supplier<List<NodeAnswer>> nodes,
            Supplier<Optional<AgreedState<PendingMembers, MembershipEvent>>> agreed,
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
        return answer(() -> added(peer));
    }

    private interface Request {
        MembersAnswer run() throws AgreedState.UnavailableException;
    }

    private static CompletionStage<MembersAnswer> answer(Request request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return request.run();
                    } catch (AgreedState.UnavailableException e) {
                        return MembersAnswer.unavailable(String.valueOf(e.getMessage()));
                    }
                },
                THREADS);
    }

    private MembersAnswer added(RaftPeer peer) throws AgreedState.UnavailableException {
        AgreedState<PendingMembers, MembershipEvent> state = available(agreed);
        // Decided twice, so that a request that will be refused records no key.
        AgreedState.Change<MembershipEvent, MembersAnswer> planned = addition(peer, state.read(CHANGE_TIMEOUT));
        if (planned.events().isEmpty()) {
            return planned.answer();
        }
        Optional<String> refusal = keys.admit(peer);
        if (refusal.isPresent()) {
            return MembersAnswer.refused(refusal.get());
        }
        // A new member brings a new log. The tree may know its name from before a restore or a removal.
        var _ = AuditLogService.renew(available(auditTree), peer.name());
        return state.change(CHANGE_TIMEOUT, pending -> addition(peer, pending));
    }

    private AgreedState.Change<MembershipEvent, MembersAnswer> addition(RaftPeer peer, PendingMembers stored) {
        PendingMembers pending = current(stored);
        List<RaftMember> members = raft.members(GroupId.META);
        Optional<String> objection = pending.objection(peer, members);
        if (objection.isPresent()) {
            return new AgreedState.Change<>(List.of(), MembersAnswer.refused(objection.get()));
        }
        return new AgreedState.Change<>(
                pending.peers(members).containsKey(peer.name())
                        ? List.of()
                        : List.of(new MembershipEvent.AdditionRequested(peer, pending.epoch())),
                MembersAnswer.agreed(
                        peer.name() + " is being added: it becomes a voter in each group once it has caught up"));
    }

    private PendingMembers current(PendingMembers stored) {
        return stored.inEpoch(raft.epoch(GroupId.META));
    }

    private static <T> T available(Supplier<Optional<T>> state) throws AgreedState.UnavailableException {
        return state.get()
                .orElseThrow(
                        () -> new AgreedState.UnavailableException("this node is starting or rejoining the cluster"));
    }

    public CompletionStage<MembersAnswer> remove(String name, boolean force) {
        return answer(() -> removed(name, force));
    }

    /**
     * Rejects the request at once if the obstacle is permanent, or after a short wait if another node is unresponsive.
     */
    private MembersAnswer removed(String name, boolean force) throws AgreedState.UnavailableException {
        long begun = System.nanoTime();
        if (!isKnown(name)) {
            return MembersAnswer.refused("no member is named " + name);
        }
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

    private boolean isKnown(String name) throws AgreedState.UnavailableException {
        return raft.members(GroupId.META).stream().anyMatch(it -> it.name().equals(name))
                || current(available(agreed).read(CHANGE_TIMEOUT)).joining().containsKey(name);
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

    private MembersAnswer record(String name, boolean force, Duration deadline)
            throws AgreedState.UnavailableException {
        MembershipEvent event = new MembershipEvent.RemovalRequested(name, force);
        available(agreed)
                .change(
                        deadline,
                        now -> new AgreedState.Change<>(
                                now.after(event).equals(now) ? List.of() : List.of(event), event));
        return MembersAnswer.agreed(
                name
                        + " is being removed: it hands over its work, then leaves every group. Its audit log is on no other node, so keep its directory 'audit' unless you have exported all of it");
    }
}
