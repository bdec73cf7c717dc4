package io.craton.hsm.ops.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.ExitCode;
import java.io.File;
import java.util.Locale;

/** Formats the field {@code alerts} of a response, and derives the exit code from it. */
public final class AlertText {
    public static final String EXIT_CODES =
            "Exit codes: 0 no alert; 8 only warnings; 9 a critical alert; 4 no quorum or no node reachable.";

    private static final String NONE = "No active alerts.\n";

    private static final String PENDING = "No alert has started yet. One starts if the problem lasts.\n";

    private AlertText() {}

    /** One row for each alert, then each recommended action once. */
    static String summary(JsonNode response) {
        JsonNode alerts = response.path("alerts");
        if (alerts.isEmpty()) {
            return isDegraded(response) ? PENDING : NONE;
        }
        TextTable table = new TextTable("SEVERITY", "ALERT", "SUBJECT", "SINCE");
        alerts.forEach(alert ->
                table.row(text(alert, "severity"), text(alert, "id"), text(alert, "subject"), text(alert, "since")));
        StringBuilder text = new StringBuilder(table + "\n");
        alerts.valueStream()
                .map(alert -> text(alert, "id") + ": " + text(alert, "action") + "\n")
                .distinct()
                .forEach(text::append);
        return text + "Run 'craton-admin alerts' for details.\n";
    }

    /** The cluster status shows a problem at once, but its alert has a delay. */
    private static boolean isDegraded(JsonNode cluster) {
        return !cluster.at("/failureTolerance/quorum").asBoolean(true)
                || cluster.path("nodes")
                        .valueStream()
                        .anyMatch(node -> !node.path("answers").asBoolean());
    }

    /** One paragraph for each alert. */
    public static String details(JsonNode response) {
        JsonNode alerts = response.path("alerts");
        return alerts.isEmpty()
                ? NONE
                : String.join(
                        "\n", alerts.valueStream().map(AlertText::paragraph).toList());
    }

    private static String paragraph(JsonNode alert) {
        return text(alert, "severity").toUpperCase(Locale.ROOT) + ": " + text(alert, "title") + "\n"
                + "  Subject:  " + text(alert, "subjectType") + " " + text(alert, "subject") + "\n"
                + "  Since:    " + text(alert, "since") + "\n"
                + "  Detail:   " + text(alert, "detail") + "\n"
                + "  Action:   " + text(alert, "action") + "\n"
                + "  Runbook:  " + runbook(text(alert, "runbook")) + "\n";
    }

    /** The installed file. The image has no shell to read it, and a newer node may know further alerts. */
    private static String runbook(String page) {
        String directory = System.getProperty("craton.runbooks");
        File file = new File(directory, page);
        return directory != null && file.isFile() ? file.getPath() : "linked on the console's Alerts page";
    }

    private static String text(JsonNode alert, String field) {
        return PlainText.of(alert.path(field).asText());
    }

    public static int exitCode(JsonNode response) {
        JsonNode alerts = response.path("alerts");
        if (alerts.findValuesAsText("id").contains("no-quorum")) {
            return ExitCode.UNAVAILABLE;
        }
        if (alerts.findValuesAsText("severity").contains("critical")) {
            return ExitCode.CRITICAL_ALERT;
        }
        return alerts.isEmpty() ? ExitCode.OK : ExitCode.WARNING_ALERT;
    }
}
