package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.api.cluster.AlertView;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.ClusterView.Backend;
import io.craton.hsm.ops.api.cluster.ClusterView.Certificate;
import io.craton.hsm.ops.api.cluster.ClusterView.FailureTolerance;
import io.craton.hsm.ops.api.cluster.ClusterView.Group;
import io.craton.hsm.ops.api.cluster.ClusterView.Member;
import io.craton.hsm.ops.api.cluster.ClusterView.MemberRole;
import io.craton.hsm.ops.api.cluster.ClusterView.Node;
import io.craton.hsm.ops.api.cluster.ClusterView.RefusedFiles;
import io.craton.hsm.ops.api.cluster.ClusterView.Replica;
import io.craton.hsm.ops.api.cluster.ClusterView.ReplicaRole;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts the answers of the nodes together to the status of the cluster. */
public final class ClusterViews {
    private ClusterViews() {}

    public static ClusterView of(String name, String self, List<NodeAnswer> answers, List<Alert> alerts) {
        return of(name, self, answers, alerts, Set.of());
    }

    /** @param sealed the members that are known to be sealed */
    public static ClusterView of(
            String name, String self, List<NodeAnswer> answers, List<Alert> alerts, Set<String> sealed) {
        return of(name, self, answers, alerts, sealed, Map.of());
    }

    /** Asks all nodes. */
    static ClusterView collect(String name, AdminService admin, List<Alert> alerts, Set<String> sealed) {
        return of(name, admin.self(), admin.nodes(), alerts, sealed, admin.hosts());
    }

    private static ClusterView of(
            String name,
            String self,
            List<NodeAnswer> answers,
            List<Alert> alerts,
            Set<String> sealed,
            Map<String, String> hosts) {
        List<NodeDescription> described =
                answers.stream().flatMap(answer -> description(answer).stream()).toList();
        Map<String, Long> committed = new HashMap<>();
        described.forEach(node ->
                node.groups().forEach(group -> committed.merge(group.name(), group.committedIndex(), Math::max)));
        List<Group> groups = groups(described, committed);
        FailureTolerance tolerance = tolerance(voters(answers, groups), described, groups);
        List<Node> nodes = answers.stream()
                .map(answer -> node(answer, hosts.get(answer.node()), committed, sealed))
                .toList();
        return new ClusterView(
                name,
                self,
                tolerance,
                alerts.stream().map(ClusterViews::alert).toList(),
                described.stream()
                        .map(NodeDescription::version)
                        .distinct()
                        .sorted()
                        .toList(),
                described.stream()
                        .mapToInt(node -> node.levels().cluster())
                        .max()
                        .orElse(0),
                approvedOnly(answers),
                groups,
                nodes);
    }

    /** Whether every node that responded runs in approved mode. */
    static boolean approvedOnly(List<NodeAnswer> answers) {
        List<NodeDescription> described =
                answers.stream().flatMap(answer -> description(answer).stream()).toList();
        return !described.isEmpty()
                && described.stream().allMatch(node -> node.crypto().approvedMode());
    }

    private static Optional<NodeDescription> description(NodeAnswer answer) {
        return answer instanceof NodeAnswer.Described(NodeDescription description, Instant _)
                ? Optional.of(description)
                : Optional.empty();
    }

    /** The voters of each group. For a group without a leader, all nodes are assumed to vote. */
    private static List<Set<String>> voters(List<NodeAnswer> answers, List<Group> groups) {
        Set<String> all = answers.stream().map(NodeAnswer::node).collect(Collectors.toUnmodifiableSet());
        return groups.isEmpty()
                ? List.of(all)
                : groups.stream()
                        .map(group -> group.members().isEmpty()
                                ? all
                                : group.members().stream()
                                        .filter(Member::voter)
                                        .map(Member::name)
                                        .collect(Collectors.toUnmodifiableSet()))
                        .toList();
    }

    /** How many of the nodes are voters beyond a majority, in the group that has the fewest. */
    private static int beyondMajority(List<Set<String>> voters, Stream<NodeDescription> nodes) {
        Set<String> names = nodes.map(NodeDescription::node).collect(Collectors.toUnmodifiableSet());
        return voters.stream()
                .mapToInt(of -> (int) of.stream().filter(names::contains).count() - (of.size() / 2 + 1))
                .min()
                .orElseThrow();
    }

    /** A node that responds but does not serve is no reserve: its disk may hang, or its Raft port may be blocked. */
    private static FailureTolerance tolerance(
            List<Set<String>> voters, List<NodeDescription> described, List<Group> groups) {
        List<NodeDescription> running = described.stream()
                .filter(node -> !node.recovering() && node.groups().stream().allMatch(NodeDescription.Group::alive))
                .toList();
        int spare = beyondMajority(voters, running.stream());
        if (spare < 0) {
            return new FailureTolerance(
                    false, spare, "too few nodes respond; the cluster needs " + -spare + " more to accept changes");
        }
        int tolerated = Math.max(0, beyondMajority(voters, running.stream().filter(NodeDescription::serving)));
        List<String> leaderless = groups.stream()
                .filter(group -> group.leader() == null)
                .map(Group::name)
                .toList();
        if (!leaderless.isEmpty()) {
            return new FailureTolerance(
                    false,
                    tolerated,
                    "enough nodes respond, but there is no leader for " + String.join(", ", leaderless));
        }
        return new FailureTolerance(
                true,
                tolerated,
                switch (tolerated) {
                    case 0 -> "the next node failure stops the cluster";
                    case 1 -> "one more node may fail";
                    default -> tolerated + " more nodes may fail";
                });
    }

    private record Claim(String node, NodeDescription.Group group) {}

    private static List<Group> groups(List<NodeDescription> described, Map<String, Long> committed) {
        List<Claim> claims = new ArrayList<>();
        Set<String> leaving = described.stream()
                .flatMap(node -> node.groups().stream())
                .flatMap(group -> group.members().stream())
                .filter(member -> member.stay() != NodeDescription.MemberStatus.STAYS)
                .map(NodeDescription.Member::name)
                .collect(Collectors.toUnmodifiableSet());
        described.forEach(node -> node.groups().forEach(group -> claims.add(new Claim(node.node(), group))));
        return committed.keySet().stream()
                .sorted(Comparator.comparing((String group) -> !group.equals("meta"))
                        .thenComparing(Comparator.naturalOrder()))
                .map(name -> {
                    Optional<Claim> leader = claims.stream()
                            .filter(claim -> claim.group().name().equals(name)
                                    && claim.group().role() == NodeDescription.Role.LEADER)
                            .max(Comparator.comparingLong(claim -> claim.group().term()));
                    long term = claims.stream()
                            .filter(claim -> claim.group().name().equals(name))
                            .mapToLong(claim -> claim.group().term())
                            .max()
                            .orElse(0);
                    return new Group(
                            name,
                            leader.map(Claim::node).orElse(null),
                            term,
                            committed.getOrDefault(name, -1L),
                            leader.map(claim -> members(claim, leaving)).orElseGet(List::of));
                })
                .toList();
    }

    private static List<Member> members(Claim leader, Set<String> leaving) {
        return leader.group().members().stream()
                .map(it -> new Member(
                        it.name(),
                        it.name().equals(leader.node())
                                ? MemberRole.LEADER
                                : it.voter() ? MemberRole.VOTER : MemberRole.LEARNER,
                        leaving.contains(it.name()),
                        it.lagEntries(),
                        it.lastContactMillis()))
                .toList();
    }

    private static Node node(
            NodeAnswer answer, @Nullable String host, Map<String, Long> committed, Set<String> sealed) {
        return switch (answer) {
            case NodeAnswer.Silent(String name, Optional<Instant> lastHeard) ->
                new Node(
                        name,
                        host,
                        List.of(),
                        false,
                        sealed.contains(name),
                        lastHeard.orElse(null),
                        null,
                        null,
                        null,
                        false,
                        false,
                        false,
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of());
            case NodeAnswer.Described(NodeDescription it, Instant heard) -> node(it, host, heard, committed);
        };
    }

    private static Node node(NodeDescription it, @Nullable String host, Instant heard, Map<String, Long> committed) {
        return new Node(
                it.node(),
                host,
                Stream.of(it.gateway(), it.kmsUrl(), it.kmipAddress().map("kmip://"::concat))
                        .flatMap(Optional::stream)
                        .toList(),
                true,
                false,
                heard,
                it.version(),
                it.levels().build(),
                it.uptimeSeconds(),
                it.serving(),
                it.draining(),
                it.recovering(),
                it.crypto().integrity(),
                it.groups().stream()
                        .filter(group -> group.role() == NodeDescription.Role.LEADER)
                        .map(NodeDescription.Group::name)
                        .toList(),
                it.groups().stream().map(group -> replica(group, committed)).toList(),
                it.certificates().stream().map(ClusterViews::certificate).toList(),
                it.backends().stream()
                        .map(backend ->
                                new Backend(backend.name(), backend.version(), backend.usable(), backend.detail()))
                        .toList());
    }

    private static Certificate certificate(NodeDescription.Certificate it) {
        return new Certificate(
                it.use(),
                it.subject(),
                it.issuer(),
                it.serial(),
                it.fingerprint(),
                Instant.ofEpochMilli(it.notAfterMillis()),
                Instant.ofEpochMilli(it.loadedMillis()),
                it.refused()
                        .map(refused -> new RefusedFiles(Instant.ofEpochMilli(refused.atMillis()), refused.reason()))
                        .orElse(null));
    }

    private static Replica replica(NodeDescription.Group group, Map<String, Long> committed) {
        return new Replica(
                group.name(),
                ReplicaRole.valueOf(group.role().name()),
                group.term(),
                group.leader().orElse(null),
                group.committedIndex(),
                group.appliedIndex(),
                Math.max(0, committed.getOrDefault(group.name(), 0L) - group.appliedIndex()),
                group.alive());
    }

    /** Without the labels of private objects, because the status of the cluster also goes into files. */
    static AlertView alert(Alert alert) {
        return alert(alert, alert.detail());
    }

    static AlertView alertWithLabels(Alert alert) {
        return alert(alert, alert.privateDetail());
    }

    private static AlertView alert(Alert alert, String detail) {
        AlertKind kind = alert.kind();
        return new AlertView(
                kind.id(),
                AlertView.Severity.valueOf(kind.severity().name()),
                kind.title(),
                kind.subjectType().word(),
                alert.subject(),
                detail,
                alert.since().truncatedTo(ChronoUnit.SECONDS),
                kind.action(),
                kind.runbook());
    }
}
