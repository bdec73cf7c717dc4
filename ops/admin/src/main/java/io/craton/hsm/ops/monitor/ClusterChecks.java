package io.craton.hsm.ops.monitor;

import static io.craton.hsm.ops.monitor.Finding.shared;

import io.craton.hsm.audit.AuditProblem;
import io.craton.hsm.core.Wording;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.ClusterView.Member;
import io.craton.hsm.ops.api.cluster.ClusterView.Node;
import io.craton.hsm.ops.api.cluster.ClusterView.Replica;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the conditions that follow from the status of the nodes and from the replicated state. Pure functions. */
final class ClusterChecks {
    /** A smaller cluster tolerates no failure by design. */
    private static final int MIN_TOLERANT_VOTERS = 3;

    private ClusterChecks() {}

    static List<Finding> of(ClusterView cluster, long maxLagEntries) {
        List<Finding> found = new ArrayList<>();
        ofQuorum(cluster).ifPresent(found::add);
        for (Node node : cluster.nodes()) {
            if (node.answers()) {
                found.addAll(ofService(node, cluster));
                ofLag(node, maxLagEntries).ifPresent(found::add);
                found.addAll(ofTls(node));
            } else if (node.sealed()) {
                found.add(shared(AlertKind.NODE_SEALED, node.name(), "It cannot start without the cluster key."));
            } else {
                found.add(shared(AlertKind.NODE_UNREACHABLE, node.name(), silence(node, cluster)));
            }
        }
        return found;
    }

    private static Optional<Finding> ofQuorum(ClusterView cluster) {
        ClusterView.FailureTolerance tolerance = cluster.failureTolerance();
        if (!tolerance.quorum()) {
            String detail = "As seen by " + cluster.answeredBy() + ", " + tolerance.words() + ".";
            return Optional.of(shared(AlertKind.NO_QUORUM, cluster.name(), detail));
        }
        long voters = members(cluster)
                .filter(Member::voter)
                .map(Member::name)
                .distinct()
                .count();
        return tolerance.nodes() == 0 && voters >= MIN_TOLERANT_VOTERS
                ? Optional.of(shared(
                        AlertKind.NO_FAULT_TOLERANCE,
                        cluster.name(),
                        "The quorum needs " + (voters / 2 + 1) + " of " + voters
                                + " nodes, and no further node is healthy."))
                : Optional.empty();
    }

    private static Stream<Member> members(ClusterView cluster) {
        return cluster.groups().stream().flatMap(group -> group.members().stream());
    }

    private static String silence(Node node, ClusterView cluster) {
        Instant last = node.lastContact();
        return "It has not responded to " + cluster.answeredBy() + (last == null ? "." : " since " + time(last) + ".");
    }

    /** Reports causes rather than their effects: a failed or leaving node also drains and closes its gateway. */
    private static List<Finding> ofService(Node node, ClusterView cluster) {
        List<Finding> found = new ArrayList<>();
        node.backends().stream()
                .filter(backend -> !backend.usable())
                .forEach(backend -> found.add(shared(
                        AlertKind.SELF_TEST_FAILED,
                        node.name(),
                        "Backend " + backend.name() + " is disabled: " + backend.detail() + ".")));
        boolean hasFailed = !found.isEmpty() && found.size() == node.backends().size();
        if (hasFailed
                || members(cluster).anyMatch(it -> it.leaves() && it.name().equals(node.name()))) {
            return found;
        }
        // A node with a full disk may be unable to share its own alert, which names the cause.
        if (!node.name().equals(cluster.answeredBy()) && node.groups().stream().anyMatch(replica -> !replica.alive())) {
            found.add(shared(AlertKind.STORAGE_FAULT, node.name(), "One of its replicas has stopped."));
        }
        if (node.draining()) {
            found.add(shared(AlertKind.NODE_DRAINED, node.name(), "It accepts no leadership and reports not ready."));
        }
        if (node.answers() && !node.serving() && cluster.failureTolerance().quorum()) {
            found.add(
                    shared(
                            AlertKind.NODE_NOT_SERVING,
                            node.name(),
                            "It is starting, catching up, unhealthy, cut off from a leader, cannot load a token, or cannot write to its disk."));
        }
        return found;
    }

    private static Optional<Finding> ofLag(Node node, long maxLagEntries) {
        if (node.recovering()) {
            return Optional.of(shared(
                    AlertKind.NODE_LAGGING,
                    node.name(),
                    "It started without data, and does not count towards the quorum until it has caught up."));
        }
        return node.groups().stream()
                .filter(replica -> replica.lagEntries() > maxLagEntries)
                .max(Comparator.comparingLong(Replica::lagEntries))
                .map(replica -> shared(
                        AlertKind.NODE_LAGGING,
                        node.name(),
                        "It is " + replica.lagEntries() + " entries behind in group " + replica.group() + "."));
    }

    private static List<Finding> ofTls(Node node) {
        List<Finding> found = new ArrayList<>();
        for (ClusterView.Certificate certificate : node.certificates()) {
            if (certificate.refused() != null) {
                // Several listeners usually share their files. Equal details are shown once.
                found.add(shared(
                        AlertKind.TLS_FILES_REJECTED,
                        node.name(),
                        "Reason: " + certificate.refused().reason() + ". The certificate in use expires at "
                                + certificate.notAfter() + "."));
            }
        }
        return found;
    }

    /** @param symptoms phrases, by node */
    static List<Finding> ofSymptoms(Map<String, String> symptoms) {
        return symptoms.entrySet().stream()
                .map(it -> shared(AlertKind.NODE_UNHEALTHY, it.getKey(), Wording.capitalized(it.getValue()) + "."))
                .toList();
    }

    /** The audit tree keeps the key and the last anchor of a removed node, whose silence is no problem. */
    static List<Finding> ofAudit(List<AuditProblem> problems, ClusterView cluster) {
        return problems.stream()
                .filter(problem -> problem.kind() != AuditProblem.Kind.SILENT
                        || cluster.nodes().stream().anyMatch(node -> node.name().equals(problem.node())))
                .map(problem -> new Finding(
                        switch (problem.kind()) {
                            case FAULT, SILENT -> AlertKind.AUDIT_LOG_PROBLEM;
                            case FILLING -> AlertKind.AUDIT_LOG_FILLING;
                        },
                        problem.node(),
                        problem.message(),
                        problem.node().equals(cluster.answeredBy())))
                .toList();
    }

    /** A cluster without a backup has {@code maxAge} to make its first one. */
    static Optional<Finding> ofBackup(String cluster, SharedAlerts state, Duration maxAge, Instant now) {
        Optional<Instant> last = state.lastBackup();
        return last.or(state::trackedSince)
                .filter(begin -> !maxAge.isZero() && now.isAfter(begin.plus(maxAge)))
                .map(begin -> shared(
                        AlertKind.BACKUP_OVERDUE,
                        cluster,
                        (last.isPresent() ? "The last backup was made at " : "No backup was made since ") + time(begin)
                                + "."));
    }

    private static Instant time(Instant exact) {
        return exact.truncatedTo(ChronoUnit.SECONDS);
    }
}
