package io.craton.hsm.ops.cli.command;

import io.craton.hsm.ops.api.cluster.AlertView;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.ExitCode;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;

/** Formats alerts, and derives the exit code from them. */
public final class AlertText {
    public static final String EXIT_CODES =
            "Exit codes: 0 no alert; 8 only warnings; 9 a critical alert; 4 no quorum or no node reachable.";

    private static final String NONE = "No active alerts.\n";

    private static final String PENDING = "No alert has started yet. One starts if the problem lasts.\n";

    private AlertText() {}

    /** One row for each alert, then each recommended action once. */
    static String summary(ClusterView cluster) {
        if (cluster.alerts().isEmpty()) {
            return isDegraded(cluster) ? PENDING : NONE;
        }
        TextTable table = new TextTable("SEVERITY", "ALERT", "SUBJECT", "SINCE");
        cluster.alerts().forEach(alert -> table.row(alert.severity(), alert.id(), alert.subject(), alert.since()));
        List<String> actions = cluster.alerts().stream()
                .map(alert -> alert.id() + ": " + alert.action())
                .distinct()
                .toList();
        return table + "\n" + PlainText.lines(actions) + "Run 'craton-admin alerts' for details.\n";
    }

    /** The cluster status shows a problem at once, but its alert has a delay. */
    private static boolean isDegraded(ClusterView cluster) {
        return !cluster.failureTolerance().quorum() || !cluster.nodes().stream().allMatch(ClusterView.Node::answers);
    }

    /** One paragraph for each alert. */
    public static String details(List<AlertView> alerts) {
        return alerts.isEmpty()
                ? NONE
                : alerts.stream().map(AlertText::paragraph).collect(Collectors.joining("\n"));
    }

    private static String paragraph(AlertView alert) {
        return PlainText.lines(List.of(
                alert.severity().name() + ": " + alert.title(),
                "  Subject:  " + alert.subjectType() + " " + alert.subject(),
                "  Since:    " + alert.since(),
                "  Detail:   " + alert.detail(),
                "  Action:   " + alert.action(),
                "  Runbook:  " + runbook(alert.runbook())));
    }

    /** The installed file. The image has no shell to read it, and a newer node may know further alerts. */
    private static String runbook(String page) {
        String directory = System.getProperty("craton.runbooks");
        return directory != null && new File(directory, page.replaceFirst("#.*", "")).isFile()
                ? directory + "/" + page
                : "linked on the console's Alerts page";
    }

    public static int exitCode(List<AlertView> alerts) {
        if (alerts.stream().anyMatch(alert -> alert.id().equals("no-quorum"))) {
            return ExitCode.UNAVAILABLE;
        }
        if (alerts.stream().anyMatch(alert -> alert.severity() == AlertView.Severity.CRITICAL)) {
            return ExitCode.CRITICAL_ALERT;
        }
        return alerts.isEmpty() ? ExitCode.OK : ExitCode.WARNING_ALERT;
    }
}
