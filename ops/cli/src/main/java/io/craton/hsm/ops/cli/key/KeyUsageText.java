package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A key usage report for the terminal. */
final class KeyUsageText {
    private KeyUsageText() {}

    static String of(JsonNode report) {
        List<String> head = new ArrayList<>();
        head.add("Period: " + time(report.path("since")) + " to " + time(report.path("until")) + " UTC");
        head.addAll(keys(report));
        head.add("");
        report.path("warnings").forEach(warning -> head.addAll(List.of("WARNING: " + warning.asText(), "")));
        String none = report.path("conclusive").asBoolean()
                ? "The audit logs show no use of this key in the period."
                : "The audit logs cannot tell whether this key was used in the period.";
        String uses = report.path("uses").isEmpty() ? lines(List.of(none)) : table(report.path("uses"));
        return lines(head) + uses + lines(sources(report));
    }

    /** Everything that makes the report incomplete or untrustworthy. */
    static List<String> warnings(JsonNode report) {
        List<String> warnings = new ArrayList<>();
        report.path("nodes").forEach(node -> node.path("gaps").forEach(gap -> warnings.add(gap.asText())));
        if (report.path("truncated").asBoolean()) {
            warnings.add("There are too many keys or users to list. Use --slot and --handle, or a shorter period.");
        }
        report.path("verification").path("findings").forEach(finding -> warnings.add(finding.asText()));
        return warnings;
    }

    /** Objects that differ only in their handles share a line. */
    private static List<String> keys(JsonNode report) {
        Map<String, List<String>> handles = new LinkedHashMap<>();
        report.path("keys")
                .forEach(key -> handles.computeIfAbsent(key(key), _ -> new ArrayList<>())
                        .add(key.path("handle").asText()));
        return handles.entrySet().stream()
                .map(key -> key.getKey() + ", " + handles(key.getValue()))
                .toList();
    }

    private static String handles(List<String> handles) {
        return handles.size() == 1
                ? "handle " + handles.getFirst()
                : "handles " + String.join(", ", handles) + " (one for each object, such as the halves of a key pair)";
    }

    private static String key(JsonNode key) {
        String labels = ClusterText.stream(key.path("labels"))
                .map(label -> '"' + label.asText() + '"')
                .collect(Collectors.joining(", "));
        String id = key.path("id").asText();
        return "Key:    " + (labels.isEmpty() ? "no label" : labels) + " in token \""
                + key.path("token").asText()
                + "\" (slot " + key.path("slot").asText() + ")" + (id.isEmpty() ? "" : ", ID " + id)
                + (key.path("destroyed").asBoolean() ? ", destroyed" : "");
    }

    private static String table(JsonNode uses) {
        TextTable table = new TextTable("USER", "OPERATION", "SUCCEEDED", "REFUSED", "FIRST", "LAST", "FROM");
        for (JsonNode use : uses) {
            table.row(
                    (use.path("kind").asText().equals("operator") ? "operator " : "")
                            + use.path("name").asText(),
                    use.path("operation").asText(),
                    use.path("succeeded").asText(),
                    use.path("refused").asText(),
                    time(use.path("first")),
                    time(use.path("last")),
                    ClusterText.joined(use.path("sources"))
                            + (use.path("moreSources").asBoolean() ? " and others" : ""));
        }
        return table.toString();
    }

    private static List<String> sources(JsonNode report) {
        List<String> lines = new ArrayList<>(List.of(""));
        for (JsonNode node : report.path("nodes")) {
            String begins = node.has("begins") ? "read; begins " + time(node.path("begins")) : "read; empty";
            lines.add("Log of " + node.path("node").asText() + ": "
                    + (node.path("answered").asBoolean() ? begins : "NOT READ"));
        }
        JsonNode verification = report.path("verification");
        if (verification.path("verified").asBoolean()) {
            lines.add("Verified: " + verification.path("records").asLong() + " records match their hash chains and"
                    + " the audit tree, which " + verification.path("signers").asInt() + " of "
                    + verification.path("keys").asInt() + " nodes have signed.");
            if (!report.path("warnings").isEmpty()) {
                lines.add("This verifies only the records that exist. See the WARNING above.");
            }
        } else if (!verification.isMissingNode()) {
            lines.add("VERIFICATION FAILED. Do not rely on this report.");
        }
        return lines;
    }

    private static String time(JsonNode instant) {
        return instant.asText().replace("T", " ").replaceAll("(\\.\\d+)?Z$", "");
    }

    private static String lines(List<String> lines) {
        return lines.stream()
                .map(line -> PlainText.of(line) + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
