package io.craton.hsm.ops.route.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.ops.alerts.Alert;
import java.time.Instant;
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

/**
 * A snapshot of the cluster's status.
 *
 * @param answeredBy the node that collected the status
 * @param alerts the most severe first
 * @param versions the distinct versions of the nodes that responded; more than one during an upgrade
 * @param approvedOnly whether every node that responded runs in approved mode
 */
public record ClusterView(
        String name,
        String answeredBy,
        FailureTolerance failureTolerance,
        List<AlertView> alerts,
        List<String> versions,
        int level,
        boolean approvedOnly,
        List<Group> groups,
        List<Node> nodes) {
    private static final String LEARNER = "learner";

    /**
     * How many more nodes may fail.
     *
     * @param nodes 0 if the next failure loses the quorum; negative if it is already lost
     */
    public record FailureTolerance(boolean quorum, int nodes, String words) {}

    /**
     * @param leader the node that reports itself as leader; absent if there is none
     * @param committedIndex the highest index that any node reports
     * @param members as the leader reports them, sorted by name; empty without a leader
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Group(String name, @Nullable String leader, long term, long committedIndex, List<Member> members) {}

    /**
     * @param role {@code leader}, {@code voter} or {@code learner}; a learner is being added and does not count towards
     *     the quorum
     * @param leaves whether the member is being removed
     * @param lagEntries the entries of the leader's log that the member has not acknowledged
     * @param lastContactMillis the time since it last responded to the leader; -1 if it never has
     */
    public record Member(String name, String role, boolean leaves, long lagEntries, long lastContactMillis) {
        public boolean voter() {
            return !role.equals(LEARNER);
        }
    }

    /**
     * @param host where other nodes reach it
     * @param listeners its addresses for remote applications: {@code tls://} for PKCS#11, {@code https://} for the KMS
     *     APIs, and {@code kmip://}
     * @param level the feature level of the node's build
     * @param sealed whether it waits for a passphrase, shares or its device; it then does not answer
     * @param lastContact when it last responded to this node, ISO 8601; absent if it never has
     * @param recovering whether one of its replicas started empty and does not yet vote or count towards the quorum
     * @param integrity the result of checking its program files at the start
     * @param leads the groups that it leads
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Node(
            String name,
            @Nullable String host,
            List<String> listeners,
            boolean answers,
            boolean sealed,
            @Nullable String lastContact,
            @Nullable String version,
            @Nullable Integer level,
            @Nullable Long uptimeSeconds,
            @Nullable Boolean serving,
            @Nullable Boolean draining,
            @Nullable Boolean recovering,
            @Nullable String integrity,
            List<String> leads,
            List<Replica> groups,
            List<Certificate> certificates,
            List<Backend> backends) {}

    /** @param lagEntries committed entries that the node has not applied yet */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Replica(
            String group,
            String role,
            long term,
            @Nullable String leader,
            long committedIndex,
            long appliedIndex,
            long lagEntries,
            boolean alive) {}

    /**
     * @param use {@code node} or {@code admin}
     * @param fingerprint SHA-256, hexadecimal
     * @param loadedAt when the node loaded it, ISO 8601
     * @param refused present if the files on disk have changed and the node rejected them
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Certificate(
            String use,
            String subject,
            String issuer,
            String serial,
            String fingerprint,
            String notAfter,
            String loadedAt,
            @Nullable RefusedFiles refused) {}

    /** @param at the time of the last attempt to load them, ISO 8601 */
    public record RefusedFiles(String at, String reason) {}

    public record Backend(String name, String version, boolean usable, String detail) {}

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
                alerts.stream().map(AlertView::of).toList(),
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
                    case 0 -> "no further node may fail";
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
                        it.name().equals(leader.node()) ? "leader" : it.voter() ? "voter" : LEARNER,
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
                        lastHeard.map(Instant::toString).orElse(null),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null,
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
                heard.toString(),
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
                it.certificates().stream().map(ClusterView::certificate).toList(),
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
                Instant.ofEpochMilli(it.notAfterMillis()).toString(),
                Instant.ofEpochMilli(it.loadedMillis()).toString(),
                it.refused()
                        .map(refused -> new RefusedFiles(
                                Instant.ofEpochMilli(refused.atMillis()).toString(), refused.reason()))
                        .orElse(null));
    }

    private static Replica replica(NodeDescription.Group group, Map<String, Long> committed) {
        return new Replica(
                group.name(),
                switch (group.role()) {
                    case LEADER -> "leader";
                    case LEADER_NOT_READY -> "leader-not-ready";
                    case FOLLOWER -> "follower";
                    case CANDIDATE -> "candidate";
                    case RECOVERING -> "recovering";
                    case DAMAGED -> "damaged";
                    case OTHER -> "other";
                },
                group.term(),
                group.leader().orElse(null),
                group.committedIndex(),
                group.appliedIndex(),
                Math.max(0, committed.getOrDefault(group.name(), 0L) - group.appliedIndex()),
                group.alive());
    }
}
