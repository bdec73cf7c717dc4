package io.craton.hsm.ops.node.leader;

import io.craton.hsm.raft.GroupId;
import java.util.List;
import java.util.Optional;

/** Assigns each group a preferred leader, round-robin by group number. Every node computes the same result. */
final class PreferredLeaders {
    private PreferredLeaders() {}

    /** @param members the member names in any order; empty if unknown */
    static Optional<String> of(GroupId group, List<String> members) {
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(members.stream().sorted().toList().get(group.index() % members.size()));
    }
}
