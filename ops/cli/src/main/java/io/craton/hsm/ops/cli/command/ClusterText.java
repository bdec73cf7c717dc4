package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.client.PlainText;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the cluster status as text. */
public final class ClusterText {
    private ClusterText() {}

    public static String overview(ClusterView cluster) {
        return heading(cluster)
                + System.lineSeparator()
                + AlertText.summary(cluster)
                + System.lineSeparator()
                + nodes(cluster)
                + unreachableHint(cluster)
                + sealedHint(cluster)
                + System.lineSeparator()
                + approvedOnly(cluster.approvedOnly())
                + integrity(cluster)
                + backends(cluster);
    }

    public static String details(ClusterView cluster) {
        return heading(cluster) + System.lineSeparator() + groups(cluster) + System.lineSeparator() + replicas(cluster);
    }

    private static String heading(ClusterView cluster) {
        ClusterView.FailureTolerance tolerance = cluster.failureTolerance();
        boolean quorum = tolerance.quorum();
        String words = quorum && tolerance.nodes() == 0 ? "but cannot tolerate a node failure" : tolerance.words();
        return PlainText.of("Cluster " + cluster.name() + ": "
                        + (quorum ? "quorum, " : "NO QUORUM, ")
                        + words + ". Answered by "
                        + cluster.answeredBy() + ". Feature level "
                        + cluster.level() + ".")
                + System.lineSeparator();
    }

    private static String nodes(ClusterView cluster) {
        TextTable table =
                new TextTable("NODE", "STATE", "VERSION", "LEVEL", "UPTIME", "LEADER OF", "LAG", "CERTIFICATE EXPIRES");
        for (ClusterView.Node node : cluster.nodes()) {
            table.row(
                    node.name(),
                    state(node),
                    node.version(),
                    node.level(),
                    node.uptimeSeconds() != null ? duration(node.uptimeSeconds()) : "",
                    node.leads(),
                    node.answers() ? node.lagEntries() : "",
                    earliestExpiry(node));
        }
        return table.toString();
    }

    /** Other nodes cannot know why a node is unreachable, so this refers the user to the node's machine. */
    private static String unreachableHint(ClusterView cluster) {
        String names = cluster.nodes().stream()
                .filter(node -> !node.answers() && !node.sealed())
                .map(node -> node.name())
                .collect(Collectors.joining(", "));
        return names.isEmpty()
                ? ""
                : PlainText.of("No response from " + names
                                + ". Run \"craton-hsm status\" on the node's machine to find the cause.")
                        + System.lineSeparator();
    }

    private static String sealedHint(ClusterView cluster) {
        return cluster.nodes().stream().anyMatch(node -> node.sealed())
                ? "Sealed nodes start when you run \"craton-admin unseal\"." + System.lineSeparator()
                : "";
    }

    public static String state(ClusterView.Node node) {
        if (node.sealed()) {
            return "sealed";
        }
        if (!node.answers()) {
            return "unreachable since " + Objects.toString(node.lastContact(), "startup");
        }
        if (node.draining()) {
            return "draining";
        }
        String recovering = node.recovering() ? ", recovering" : "";
        return (node.serving() ? "serving" : "waiting") + recovering;
    }

    private static String earliestExpiry(ClusterView.Node node) {
        return node.certificates().stream()
                .map(certificate -> certificate.notAfter())
                .min(Comparator.naturalOrder())
                .map(Instant::toString)
                .orElse("");
    }

    private static String groups(ClusterView cluster) {
        TextTable table = new TextTable("GROUP", "LEADER", "TERM", "COMMITTED");
        for (ClusterView.Group group : cluster.groups()) {
            table.row(group.name(), Objects.toString(group.leader(), "none"), group.term(), group.committedIndex());
        }
        return table.toString();
    }

    /** The leader reports a node's membership, even if that node does not answer. The node reports its replica. */
    private static String replicas(ClusterView cluster) {
        TextTable table = new TextTable(
                "NODE", "STATE", "GROUP", "MEMBER", "LAST CONTACT", "ROLE", "TERM", "APPLIED", "LAG", "ALIVE");
        for (ClusterView.Node node : cluster.nodes()) {
            for (ClusterView.Group group : cluster.groups()) {
                Optional<ClusterView.Member> member = group.member(node.name());
                Optional<ClusterView.Replica> replica = node.groups().stream()
                        .filter(it -> it.group().equals(group.name()))
                        .findFirst();
                Optional<Long> lag = Stream.of(
                                member.map(ClusterView.Member::lagEntries),
                                replica.map(ClusterView.Replica::lagEntries))
                        .flatMap(Optional::stream)
                        .max(Comparator.naturalOrder());
                table.row(
                        node.name(),
                        state(node),
                        group.name(),
                        membership(group, node.name()),
                        member.map(ClusterText::contact).orElse(null),
                        replica.map(ClusterView.Replica::role).orElse(null),
                        replica.map(ClusterView.Replica::term).orElse(null),
                        replica.map(ClusterView.Replica::appliedIndex).orElse(null),
                        lag.orElse(null),
                        replica.map(ClusterView.Replica::alive).orElse(null));
            }
        }
        return table.toString();
    }

    private static String contact(ClusterView.Member member) {
        long millis = member.lastContactMillis();
        return millis < 0 ? "never" : millis + " ms ago";
    }

    /** How the node takes part in the group, such as "learner". */
    public static String membership(ClusterView.Group group, String node) {
        if (group.members().isEmpty()) {
            return "unknown";
        }
        return group.member(node)
                .map(it -> it.role().text() + (it.leaves() ? ", leaving" : ""))
                .orElse("not a member");
    }

    /** Whether non-approved mechanisms are rejected. */
    public static String approvedOnly(boolean isApproved) {
        return "Approved mode: " + (isApproved ? "yes" : "no") + System.lineSeparator();
    }

    private static String integrity(ClusterView cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.integrity() != null)
                .map(node -> PlainText.of("Integrity check of " + node.name() + ": " + node.integrity())
                        + System.lineSeparator())
                .collect(Collectors.joining());
    }

    private static String backends(ClusterView cluster) {
        TextTable table = backendTable();
        cluster.nodes()
                .forEach(node -> node.backends()
                        .forEach(it -> table.row(
                                node.name(), it.name(), it.version(), it.usable() ? "yes" : "NO", it.detail())));
        return table.toString();
    }

    public static TextTable backendTable() {
        return new TextTable("NODE", "BACKEND", "VERSION", "USABLE", "SELF-TEST");
    }

    private static String duration(long seconds) {
        Duration it = Duration.ofSeconds(seconds);
        return it.toHours() > 0
                ? it.toHours() + "h" + it.toMinutesPart() + "m"
                : it.toMinutes() + "m" + it.toSecondsPart() + "s";
    }
}
