package io.craton.hsm.ops.api;

import io.craton.hsm.ops.audit.AuditProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A condition that needs an operator's attention.
 *
 * @param severity {@code critical}: applications are or may be affected; {@code warning}: redundancy is reduced or
 *     action is needed soon
 * @param subject a node name, or {@code cluster}
 * @param words what is wrong and what to do
 */
public record Alarm(String severity, String subject, String words) {
    /** The replication lag that is still normal, in committed entries: a few seconds at full load. */
    static final long MAX_LAG_ENTRIES = 10_000;

    static final Duration EXPIRES_SOON = Duration.ofDays(30);

    private static final String CRITICAL = "critical";
    private static final String WARNING = "warning";

    static List<Alarm> of(
            ClusterView.FailureTolerance tolerance,
            List<ClusterView.Node> nodes,
            List<AuditProblem> problems,
            Instant now) {
        List<Alarm> critical = new ArrayList<>();
        List<Alarm> warnings = new ArrayList<>();
        if (!tolerance.quorum()) {
            critical.add(new Alarm(CRITICAL, "cluster", "No quorum: " + tolerance.words() + "."));
        }
        problems.forEach(problem -> critical.add(new Alarm(CRITICAL, problem.node(), problem.message())));
        for (ClusterView.Node node : nodes) {
            if (!node.answers()) {
                critical.add(new Alarm(CRITICAL, node.name(), "Not responding. Check its log or restart it."));
            } else {
                ofResponding(node, now, critical, warnings);
            }
        }
        critical.addAll(warnings);
        return critical;
    }

    private static void ofResponding(ClusterView.Node node, Instant now, List<Alarm> critical, List<Alarm> warnings) {
        if (Boolean.FALSE.equals(node.serving())) {
            warnings.add(new Alarm(
                    WARNING,
                    node.name(),
                    "Not serving applications: it is starting, catching up, or cannot write its audit log."));
        }
        if (Boolean.TRUE.equals(node.draining())) {
            warnings.add(new Alarm(
                    WARNING, node.name(), "Drained: it does not accept leadership until you stop draining it."));
        }
        if (Boolean.TRUE.equals(node.recovering())) {
            warnings.add(
                    new Alarm(
                            WARNING,
                            node.name(),
                            "Recovering: the node started without data. It does not count towards the quorum until it has caught up."));
        }
        for (ClusterView.Replica replica : node.groups()) {
            if (!replica.alive()) {
                critical.add(new Alarm(
                        CRITICAL,
                        node.name(),
                        "Its replica of " + replica.group() + " has stopped. Restart the node."));
            } else if (replica.lagEntries() > MAX_LAG_ENTRIES) {
                warnings.add(new Alarm(
                        WARNING,
                        node.name(),
                        "Replica is " + replica.lagEntries() + " entries behind in " + replica.group() + "."));
            }
        }
        for (ClusterView.Backend backend : node.backends()) {
            if (!backend.usable()) {
                critical.add(new Alarm(
                        CRITICAL,
                        node.name(),
                        "Backend " + backend.name() + " is disabled: " + backend.detail() + "."));
            }
        }
        for (ClusterView.Certificate certificate : node.certificates()) {
            if (certificate.refused() != null) {
                warnings.add(new Alarm(
                        WARNING,
                        node.name(),
                        "New TLS files for " + certificate.use() + " were rejected: "
                                + certificate.refused().reason() + "."));
            }
            Duration left = Duration.between(now, Instant.parse(certificate.notAfter()));
            if (left.compareTo(EXPIRES_SOON) < 0) {
                List<Alarm> alarms = left.isNegative() ? critical : warnings;
                alarms.add(new Alarm(
                        left.isNegative() ? CRITICAL : WARNING,
                        node.name(),
                        "The certificate for " + certificate.use()
                                + (left.isNegative()
                                        ? " has expired."
                                        : " expires in " + left.toDays() + " days. Renew it.")));
            }
        }
    }
}
