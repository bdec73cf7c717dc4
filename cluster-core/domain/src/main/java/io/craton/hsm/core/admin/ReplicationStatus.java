package io.craton.hsm.core.admin;

import java.util.List;
import java.util.Optional;

/**
 * The part of the result of {@link AdminOperation#CLUSTER_SHOW} that {@link NodeCondition} needs.
 */
public record ReplicationStatus(List<Group> groups, List<Node> nodes) {
    public ReplicationStatus {
        groups = List.copyOf(groups);
        nodes = List.copyOf(nodes);
    }

    /** @param members as the leader reports them; empty without a leader */
    public record Group(String name, Optional<String> leader, List<Member> members) {
        public Group {
            members = List.copyOf(members);
        }

        Optional<Member> member(String node) {
            return members.stream().filter(it -> it.name().equals(node)).findFirst();
        }
    }

    /**
     * @param voter false while the member is being added
     * @param leaves whether the member is being removed
     * @param lastContactMillis the time since it last responded to the leader; -1 if it never has
     */
    public record Member(String name, boolean voter, boolean leaves, long lastContactMillis) {}

    /** @param recovering whether one of its replicas started empty and does not vote yet */
    public record Node(
            String name,
            boolean answers,
            boolean serving,
            boolean draining,
            boolean recovering,
            List<Replica> replicas) {
        public Node {
            replicas = List.copyOf(replicas);
        }

        Optional<Replica> replica(String group) {
            return replicas.stream().filter(it -> it.group().equals(group)).findFirst();
        }
    }

    /**
     * @param leader the leader that the replica follows
     * @param lagEntries committed entries that it has not applied yet
     */
    public record Replica(String group, Optional<String> leader, long lagEntries) {}

    public Optional<Node> node(String name) {
        return nodes.stream().filter(it -> it.name().equals(name)).findFirst();
    }
}
