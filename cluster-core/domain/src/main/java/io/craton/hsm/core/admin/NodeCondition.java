package io.craton.hsm.core.admin;

import io.craton.hsm.core.admin.ReplicationStatus.Group;
import io.craton.hsm.core.admin.ReplicationStatus.Member;
import io.craton.hsm.core.admin.ReplicationStatus.Node;
import io.craton.hsm.core.admin.ReplicationStatus.Replica;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The conditions that a rolling restart waits for. The health check and the command line share these rules. */
public enum NodeCondition {
    /** The node serves applications, is not draining, and is a caught-up voter in every group. */
    SERVING,

    /** The node is draining, and other nodes lead all groups. */
    DRAINED,

    /** No membership change is in progress, and without the node every group has a majority of serving voters. */
    SAFE_TO_STOP;

    /** The lag in entries that still counts as caught up. It is not 0 because nodes report at different moments. */
    public static final long MAX_LAG_ENTRIES = 1_000;

    /** A member that has been silent for longer does not count, although its own report may look healthy. */
    static final long MAX_SILENCE_MILLIS = 3_000;

    /** The result of a check. Each reason is one line without a full stop. */
    public sealed interface Result {
        record Met() implements Result {}

        record NotYet(String reason) implements Result {}

        /** Waiting does not help. */
        record Impossible(String reason) implements Result {}
    }

    public Result check(String node, ReplicationStatus cluster) {
        Optional<String> leaderless = leaderless(cluster);
        if (leaderless.isPresent()) {
            return new Result.NotYet(leaderless.get());
        }
        if (cluster.node(node).isEmpty()
                && cluster.groups().stream().allMatch(it -> it.member(node).isEmpty())) {
            return new Result.Impossible("the cluster has no node " + node);
        }
        return switch (this) {
            case SERVING -> unless(first(cluster.groups(), group -> unfit(node, group, cluster)));
            case DRAINED -> unless(undrained(node, cluster));
            case SAFE_TO_STOP -> safeToStop(node, cluster);
        };
    }

    private static Optional<String> leaderless(ReplicationStatus cluster) {
        if (cluster.groups().isEmpty()) {
            return Optional.of("no node has reported its status");
        }
        return cluster.groups().stream()
                .filter(group -> group.leader().isEmpty() || group.members().isEmpty())
                .findFirst()
                .map(group -> "group " + group.name() + " has no leader");
    }

    private static Optional<String> undrained(String name, ReplicationStatus cluster) {
        Optional<Node> node = cluster.node(name).filter(Node::answers);
        if (node.isEmpty()) {
            return Optional.of(name + " does not answer");
        }
        if (!node.get().draining()) {
            return Optional.of(name + " is not draining");
        }
        List<String> led = cluster.groups().stream()
                .filter(group -> group.leader().equals(Optional.of(name)))
                .map(Group::name)
                .toList();
        return led.isEmpty() ? Optional.empty() : Optional.of(name + " still leads " + String.join(", ", led));
    }

    private static Result safeToStop(String node, ReplicationStatus cluster) {
        Optional<String> change = membershipChange(cluster);
        if (change.isPresent()) {
            return new Result.NotYet(change.get());
        }
        List<Member> voters = cluster.groups().getFirst().members();
        if (others(node, voters).size() < majority(voters)) {
            return new Result.Impossible("a cluster of %s stops serving when a node stops"
                    .formatted(voters.size() == 1 ? "one node" : "two nodes"));
        }
        return unless(first(cluster.groups(), group -> missingMajority(node, group, cluster)));
    }

    /** Without a change in progress, all groups have the same members, and all members vote. */
    private static Optional<String> membershipChange(ReplicationStatus cluster) {
        List<Member> all = cluster.groups().stream()
                .flatMap(group -> group.members().stream())
                .toList();
        return all.stream()
                .filter(Member::leaves)
                .findFirst()
                .map(member -> member.name() + " is being removed")
                .or(() -> all.stream()
                        .filter(member -> !member.voter()
                                || cluster.groups().stream()
                                        .anyMatch(group ->
                                                group.member(member.name()).isEmpty()))
                        .findFirst()
                        .map(member -> member.name() + " is being added"));
    }

    private static Optional<String> missingMajority(String node, Group group, ReplicationStatus cluster) {
        List<String> others = others(node, group.members());
        List<String> unfit = others.stream()
                .flatMap(other -> unfit(other, group, cluster).stream())
                .toList();
        int left = others.size() - unfit.size();
        int needed = majority(group.members());
        return left >= needed
                ? Optional.empty()
                : Optional.of("stopping %s leaves %d of %d voters, but %d are needed: %s"
                        .formatted(node, left, group.members().size(), needed, String.join(", ", unfit)));
    }

    /** The reason why the group cannot rely on a node, if there is one. A draining node is about to be stopped. */
    private static Optional<String> unfit(String name, Group group, ReplicationStatus cluster) {
        Optional<Node> answered = cluster.node(name).filter(Node::answers);
        if (answered.isEmpty()) {
            return Optional.of(name + " does not answer");
        }
        Node node = answered.get();
        if (node.recovering()) {
            return Optional.of(name + " is recovering");
        }
        if (!node.serving()) {
            return Optional.of(name + " is not serving");
        }
        return node.draining() ? Optional.of(name + " is draining") : behind(node, group);
    }

    private static Optional<String> behind(Node node, Group group) {
        Optional<Member> member = group.member(node.name()).filter(Member::voter);
        if (member.isEmpty()) {
            return Optional.of(node.name() + " is not a voter in " + group.name());
        }
        long silence = member.get().lastContactMillis();
        Optional<Replica> replica =
                node.replica(group.name()).filter(it -> it.leader().equals(group.leader()));
        if (replica.isEmpty() || silence < 0 || silence > MAX_SILENCE_MILLIS) {
            return Optional.of(node.name() + " has no contact with the leader of " + group.name());
        }
        return replica.filter(it -> it.lagEntries() > MAX_LAG_ENTRIES)
                .map(it -> node.name() + " is " + it.lagEntries() + " entries behind in " + group.name());
    }

    private static List<String> others(String node, List<Member> members) {
        return members.stream()
                .map(Member::name)
                .filter(name -> !name.equals(node))
                .toList();
    }

    private static int majority(List<Member> voters) {
        return voters.size() / 2 + 1;
    }

    private static Optional<String> first(List<Group> groups, Function<Group, Optional<String>> obstacle) {
        return groups.stream().flatMap(group -> obstacle.apply(group).stream()).findFirst();
    }

    private static Result unless(Optional<String> obstacle) {
        return obstacle.<Result>map(Result.NotYet::new).orElseGet(Result.Met::new);
    }
}
