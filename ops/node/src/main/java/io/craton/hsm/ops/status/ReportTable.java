package io.craton.hsm.ops.status;

import io.craton.hsm.ops.api.status.NodeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats reports as a text table. */
public final class ReportTable {
    private static final List<String> HEADER =
            List.of("NODE", "PID", "STATE", "LEADS", "APPLIED/COMMITTED", "GATEWAY", "ADMIN", "KMS");

    private ReportTable() {}

    /** Returns a header, one aligned row per node and the reasons why nodes are not serving. Ends with a line break. */
    public static String of(List<NodeReport> reports) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(HEADER);
        for (NodeReport report : reports) {
            rows.add(List.of(
                    report.name(),
                    report.pid() == 0 ? "-" : Long.toString(report.pid()),
                    report.state(),
                    report.groupsLed().isEmpty() ? "-" : String.join(",", report.groupsLed()),
                    progress(report),
                    report.gatewaySocket() == null ? "-" : report.gatewaySocket(),
                    report.adminUrl() == null ? "-" : report.adminUrl(),
                    report.kmsUrl() == null ? "-" : report.kmsUrl()));
        }
        int[] widths = new int[HEADER.size()];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder table = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                line.append(row.get(i)).repeat(' ', widths[i] - row.get(i).length() + 2);
            }
            table.append(line.toString().stripTrailing()).append('\n');
        }
        String reasons = reasons(reports);
        return reasons.isEmpty()
                ? table.toString()
                : table.append('\n').append(reasons).toString();
    }

    /** One line per node that is not serving, with the reason. */
    static String reasons(List<NodeReport> reports) {
        return reports.stream()
                .filter(report -> report.reason() != null)
                .map(report -> "node " + report.name() + " is " + report.state() + ": " + report.reason() + "\n")
                .collect(Collectors.joining());
    }

    private static String progress(NodeReport report) {
        if (report.groups().isEmpty()) {
            return "-";
        }
        return report.groups().stream()
                .map(group -> group.group() + " " + group.appliedIndex() + "/" + group.commitIndex())
                .reduce((left, right) -> left + ", " + right)
                .orElse("-");
    }
}
