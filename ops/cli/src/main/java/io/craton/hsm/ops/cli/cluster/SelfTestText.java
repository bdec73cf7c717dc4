package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.List;

/** Formats self-test results as text. */
final class SelfTestText {
    private SelfTestText() {}

    static String of(JsonNode document) {
        StringBuilder text = new StringBuilder(ClusterText.approvedOnly(document))
                .append(ClusterText.backends(document))
                .append(System.lineSeparator())
                .append(tests(document.path("nodes")))
                .append(System.lineSeparator())
                .append("Not tested:")
                .append(System.lineSeparator());
        for (JsonNode each : document.path("notTested")) {
            text.append("  ").append(PlainText.of(each.asText())).append(System.lineSeparator());
        }
        return text.toString();
    }

    static String ofNode(JsonNode node) {
        return tests(List.of(node));
    }

    private static String tests(Iterable<JsonNode> nodes) {
        TextTable table = new TextTable("NODE", "BACKEND", "TESTED AT", "TEST", "SOURCE", "RESULT", "DURATION");
        for (JsonNode node : nodes) {
            for (JsonNode backend : node.path("backends")) {
                for (JsonNode test : backend.path("tests")) {
                    table.row(
                            node.path("node").asText(),
                            backend.path("name").asText(),
                            backend.path("tested").asText(),
                            test.path("name").asText(),
                            test.path("source").asText(),
                            test.path("passed").asBoolean() ? "passed" : "FAILED",
                            test.path("micros").asText() + " µs");
                }
            }
        }
        return table.toString();
    }
}
