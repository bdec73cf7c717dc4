package io.craton.hsm.ops.members;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.raft.RaftMember;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated set of nodes whose addition or removal was requested but is not complete. Both can take longer than a
 * request may: Ratis lists a new member only after it has copied the group's whole log. Immutable.
 *
 * @param epoch the {@linkplain io.craton.hsm.raft.replica.RaftNode#epoch epoch} of {@code meta} in which the additions were requested
 * @param joining by name
 * @param leaving maps each node name to whether its removal is forced, which allows it even if no further failure can be
 *     tolerated afterwards
 */
public record PendingMembers(long epoch, SortedMap<String, RaftPeer> joining, SortedMap<String, Boolean> leaving) {
    public static final PendingMembers NONE = new PendingMembers(0, new TreeMap<>(), new TreeMap<>());

    public static final AgreedKind<PendingMembers, MembershipEvent> KIND = new AgreedKind<>(
            3,
            "pending-members",
            NONE,
            PendingMembers::after,
            new PersistedType<>(
                    "pending-members.state",
                    PendingMembers.class,
                    PendingMembersCodec::encode,
                    PendingMembersCodec::decode),
            new PersistedType<>(
                    "pending-members.event",
                    MembershipEvent.class,
                    PendingMembersCodec::encodeEvent,
                    PendingMembersCodec::decodeEvent));

    public PendingMembers {
        joining = Collections.unmodifiableSortedMap(new TreeMap<>(joining));
        leaving = Collections.unmodifiableSortedMap(new TreeMap<>(leaving));
    }

    PendingMembers after(MembershipEvent event) {
        PendingMembers base = event instanceof MembershipEvent.AdditionRequested it ? inEpoch(it.epoch()) : this;
        SortedMap<String, RaftPeer> nextJoining = new TreeMap<>(base.joining);
        SortedMap<String, Boolean> nextLeaving = new TreeMap<>(leaving);
        switch (event) {
            case MembershipEvent.AdditionRequested(RaftPeer peer, long _) -> nextJoining.put(peer.name(), peer);
            case MembershipEvent.RemovalRequested(String node, boolean force) -> {
                nextJoining.remove(node);
                nextLeaving.merge(node, force, Boolean::logicalOr);
            }
            case MembershipEvent.Added(String node) -> nextJoining.remove(node);
            case MembershipEvent.Removed(String node) -> nextLeaving.remove(node);
        }
        return new PendingMembers(base.epoch, nextJoining, nextLeaving);
    }

    /** A cluster that was restored or recovered must not add the nodes that were joining the old one. */
    PendingMembers inEpoch(long current) {
        return current == epoch ? this : new PendingMembers(current, new TreeMap<>(), leaving);
    }

    /** The members of {@code meta} and the nodes that are joining it, by name. */
    SortedMap<String, RaftPeer> peers(List<RaftMember> members) {
        SortedMap<String, RaftPeer> all = new TreeMap<>(joining);
        members.forEach(member -> all.put(member.name(), member.peer()));
        return all;
    }

    /** Why a node cannot be added to {@code meta} with these members; empty if it can, or already has been. */
    Optional<String> objection(RaftPeer peer, List<RaftMember> members) {
        SortedMap<String, RaftPeer> all = peers(members);
        if (leaving.containsKey(peer.name())) {
            return Optional.of(peer.name() + " is being removed; add it again after the removal completes");
        }
        if (all.get(peer.name()) instanceof RaftPeer known) {
            return known.equals(peer)
                    ? Optional.empty()
                    : Optional.of("%s is a member at %s; a node that moves needs a new name"
                            .formatted(known.name(), known.address()));
        }
        if (all.size() >= RaftSettings.MAX_PEERS) {
            return Optional.of("a cluster has at most " + RaftSettings.MAX_PEERS + " nodes");
        }
        return all.values().stream()
                .filter(other -> other.host().equals(peer.host()) && !Collections.disjoint(ports(other), ports(peer)))
                .findFirst()
                .map(other -> other.name() + " already uses that host and port");
    }

    private static List<Integer> ports(RaftPeer peer) {
        return List.of(peer.raftPort(), peer.actorPort());
    }
}
