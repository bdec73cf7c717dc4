package io.craton.hsm.ops.members;

import io.craton.hsm.raft.RaftPeer;

/** A change of the {@link PendingMembers}. */
public sealed interface MembershipEvent {
    /** An operator requested the addition of a node, whose key is recorded. */
    record AdditionRequested(RaftPeer peer, long epoch) implements MembershipEvent {}

    /** An operator requested the removal of a node. This cancels its addition. */
    record RemovalRequested(String node, boolean force) implements MembershipEvent {}

    /** The node is a voter in {@code meta}. */
    record Added(String node) implements MembershipEvent {}

    /** The node has been removed from all groups. */
    record Removed(String node) implements MembershipEvent {}
}
