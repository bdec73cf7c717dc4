package io.craton.hsm.ops.node;

import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.GroupStatus;
import io.craton.hsm.raft.replica.RaftNode;
import java.util.List;
import java.util.Optional;

/** Reports the status of this node's Raft groups. Thread-safe. */
final class GroupReports {
    private final RaftNode raft;

    GroupReports(RaftNode raft) {
        this.raft = raft;
    }

    List<NodeReport.Group> all() {
        return raft.groups().stream()
                .map(raft::status)
                .map(GroupReports::report)
                .toList();
    }

    List<String> led() {
        return raft.groups().stream()
                .filter(group -> raft.status(group).role() == GroupStatus.Role.LEADER)
                .map(GroupId::toString)
                .toList();
    }

    /**
     * Whether every local replica is alive, knows its leader and has applied an entry. The vote of a replica with an
     * empty log does not count, so the group could not yet survive the loss of its leader.
     */
    boolean ready() {
        return raft.groups().stream()
                .map(raft::status)
                .allMatch(status -> status.alive() && status.leader().isPresent() && status.appliedIndex() >= 0);
    }

    /** A group whose local replica has stopped, if any. */
    Optional<GroupId> dead() {
        return raft.groups().stream()
                .filter(group -> !raft.status(group).alive())
                .findFirst();
    }

    private static NodeReport.Group report(GroupStatus status) {
        String role = switch (status.role()) {
            case LEADER -> "leader";
            case LEADER_NOT_READY -> "leader-not-ready";
            case FOLLOWER -> "follower";
            case CANDIDATE -> "candidate";
            case OTHER -> "other";
        };
        return new NodeReport.Group(
                status.group().toString(),
                role,
                status.term(),
                status.leader().orElse(null),
                status.committedIndex(),
                status.appliedIndex(),
                status.state().index(),
                status.state().sha256());
    }
}
