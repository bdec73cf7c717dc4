package io.craton.hsm.ops.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Formats registered applications for the terminal. */
final class ApplicationText {
    private ApplicationText() {}

    /** One row for each credential or grant, whichever an application has more of. */
    static String table(JsonNode list) {
        TextTable table = new TextTable("NAME", "STATE", "INTERFACES", "CREDENTIALS", "GRANTS");
        for (JsonNode application : list.path("applications")) {
            JsonNode credentials = application.path("credentials");
            JsonNode grants = application.path("grants");
            table.row(
                    application.path("name").asText(),
                    application.path("state").asText(),
                    interfaces(application),
                    credentials.path(0).path("text").asText(),
                    grants.path(0).path("words").asText("no access"));
            for (int i = 1; i < Math.max(credentials.size(), grants.size()); i++) {
                table.row(
                        " ",
                        " ",
                        " ",
                        credentials.path(i).path("text").asText(" "),
                        grants.path(i).path("words").asText(" "));
            }
        }
        return table.toString();
    }

    static String details(JsonNode application) {
        TextTable table =
                new TextTable("Name:", PlainText.of(application.path("name").asText()));
        table.row("Description:", application.path("description").asText());
        table.row("Interfaces:", interfaces(application));
        table.row("Profile:", application.path("profile").asText());
        table.row("State:", application.path("state").asText());
        rows(table, "Credentials:", rules(application.path("credentials")), "none");
        for (SecretKind kind : SecretKind.values()) {
            if (!application.path(kind.field()).isEmpty()) {
                rows(table, kind.title() + "s:", generated(application.path(kind.field())), "");
            }
        }
        if (!application.path("blockedCredentials").isEmpty()) {
            rows(table, "Blocked:", rules(application.path("blockedCredentials")), "");
        }
        rows(table, "Grants:", rules(application.path("grants")), "none");
        rows(table, "Keys:", keys(application.path("keys")), "none");
        JsonNode limits = application.path("limits");
        table.row("Signatures:", limit(limits.path("signaturesPerSecond"), " per second", "no limit"));
        table.row("Other operations:", limit(limits.path("operationsPerSecond"), " per second", "no limit"));
        table.row("Connections:", limit(limits.path("connections"), " per node", "default of the node"));
        table.row("Sessions:", limit(limits.path("sessions"), " per node", "default of the node"));
        table.row("Request memory:", limit(limits.path("requestMegabytes"), " MiB per node", "default of the node"));
        table.row("Changed by:", application.path("changedBy").asText());
        table.row("Changed at:", application.path("changedAt").asText());
        return table + (application.has("settings") ? settings(application.path("settings")) : "");
    }

    private static String interfaces(JsonNode application) {
        return application
                .path("interfaces")
                .valueStream()
                .map(JsonNode::asText)
                .collect(Collectors.joining(","));
    }

    private static String settings(JsonNode settings) {
        List<String> lines = new ArrayList<>(
                List.of("", "Settings for clients. ca.pem is the CA certificate of the nodes, as in CRATON_ADMIN_CA."));
        settings.path("hints").forEach(hint -> lines.add(hint.asText()));
        for (JsonNode each : settings.path("interfaces")) {
            lines.add("");
            lines.add(each.path("title").asText()
                    + (each.has("missing") ? " (" + each.path("missing").asText() + "):" : ":"));
            each.path("text").asText().lines().forEach(line -> lines.add("  " + line));
        }
        return plain(lines);
    }

    static String plain(List<String> lines) {
        return lines.stream()
                .map(line -> PlainText.of(line) + System.lineSeparator())
                .collect(Collectors.joining());
    }

    private static List<String> keys(JsonNode keys) {
        List<String> lines = new ArrayList<>();
        keys.path("found")
                .forEach(key -> lines.add(key.path("label").asText() + "  (token "
                        + key.path("token").asText() + ")"));
        if (!keys.path("complete").asBoolean()) {
            lines.add("(the list may be incomplete)");
        }
        return lines;
    }

    private static List<String> generated(JsonNode entries) {
        return entries.valueStream()
                .map(it -> it.path("id").asText() + "  (" + it.path("state").asText() + "; expiry "
                        + it.path("expiresAt").asText() + ")")
                .toList();
    }

    private static List<String> rules(JsonNode rules) {
        List<String> lines = new ArrayList<>();
        rules.forEach(rule -> lines.add(
                rule.path("text").asText() + "  (" + rule.path("words").asText() + ")"));
        return lines;
    }

    private static void rows(TextTable table, String heading, List<String> lines, String ifEmpty) {
        table.row(heading, lines.isEmpty() ? ifEmpty : lines.getFirst());
        lines.stream().skip(1).forEach(line -> table.row(" ", line));
    }

    private static String limit(JsonNode value, String unit, String ifUnset) {
        return value.asInt() == 0 ? ifUnset : value.asInt() + unit;
    }
}
