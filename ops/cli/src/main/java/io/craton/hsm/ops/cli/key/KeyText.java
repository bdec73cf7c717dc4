package io.craton.hsm.ops.cli.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats keys and their statistics. Times are in UTC. */
final class KeyText {

    private KeyText() {}

    static String list(JsonNode keys) {
        TextTable table =
                new TextTable("HANDLE", "LABEL", "KIND", "ALGORITHM", "USAGE", "STATE", "USES", "LAST USED", "BY");
        for (JsonNode key : keys) {
            table.row(Stream.of(
                            texts(key, "key", "label", "kind", "algorithm", "usages"),
                            new String[] {state(key)},
                            texts(key, "uses", "lastUsedAt", "lastUsedBy"))
                    .flatMap(Stream::of)
                    .toArray(String[]::new));
        }
        return table.toString();
    }

    private static String state(JsonNode key) {
        return key.path("state").asText()
                + (key.has("unusable") ? ", " + key.path("unusable").asText() : "");
    }

    static String[] texts(JsonNode row, String... fields) {
        return Stream.of(fields)
                .map(row::path)
                .map(value -> value.isArray() ? ClusterText.joined(value) : value.asText())
                .toArray(String[]::new);
    }

    static String details(JsonNode details) {
        StringBuilder text = new StringBuilder(facts(details));
        if (!details.path("recentUsers").isEmpty()) {
            TextTable users = new TextTable("RECENT USER", "KIND", "USES", "LAST USED");
            details.path("recentUsers").forEach(user -> users.row(texts(user, "name", "kind", "uses", "lastUsedAt")));
            TextTable days = new TextTable("DAY (UTC)", "USES");
            ClusterText.stream(details.path("days"))
                    .filter(day -> day.path("uses").asLong() > 0)
                    .forEach(day -> days.row(texts(day, "date", "uses")));
            text.append(System.lineSeparator())
                    .append(users)
                    .append(System.lineSeparator())
                    .append(days);
        }
        if (!details.path("certificates").isEmpty()) {
            TextTable table = new TextTable("CERTIFICATE", "SUBJECT", "ISSUER", "EXPIRES", "MATCHES KEY");
            details.path("certificates")
                    .forEach(it -> table.row(texts(it, "object", "subject", "issuer", "notAfter", "matchesKey")));
            text.append(System.lineSeparator()).append(table);
        }
        return text.toString();
    }

    private static String facts(JsonNode details) {
        JsonNode key = details.path("key");
        TextTable table = new TextTable("PROPERTY", "VALUE")
                .row("Label", key.path("label").asText())
                .row("ID", key.path("id").asText())
                .row(
                        "Kind",
                        (key.path("kind").asText() + " " + key.path("algorithm").asText()).strip())
                .row(
                        "Objects",
                        joined(
                                details.path("objects"),
                                ", ",
                                it -> it.path("objectClass").asText() + " "
                                        + it.path("object").asText()))
                .row("Usage", ClusterText.joined(key.path("usages")))
                .row("Protection", joined(details.path("protection"), " ", JsonNode::asText))
                .row("State", KeyStateCommands.describe(state(key), details.path("stateRecord")))
                .row(
                        "Validity",
                        key.has("validFrom") || key.has("validUntil")
                                ? key.path("validFrom").asText("any time") + " to "
                                        + key.path("validUntil").asText("any time")
                                : "no dates set")
                .row("Created", event(key, "created", "not recorded"))
                .row("Last used", event(key, "lastUsed", "no use recorded"))
                .row("Uses", key.path("uses").asText());
        if (details.has("permittedUsers")) {
            table.row(
                    "Permitted users",
                    details.path("permittedUsers").isEmpty()
                            ? "no application"
                            : joined(details.path("permittedUsers"), ", ", JsonNode::asText));
        }
        return table.toString();
    }

    private static String joined(JsonNode values, String separator, Function<JsonNode, String> text) {
        return ClusterText.stream(values).map(text).collect(Collectors.joining(separator));
    }

    private static String event(JsonNode key, String prefix, String none) {
        return key.has(prefix + "At")
                ? key.path(prefix + "At").asText() + " by "
                        + key.path(prefix + "By").asText()
                : none;
    }

    static String busiest(JsonNode usage) {
        TextTable keys = new TextTable("TOKEN", "HANDLE", "KEY", "USES", "LAST USED", "BY");
        usage.path("keys")
                .forEach(key -> keys.row(texts(key, "token", "key", "label", "uses", "lastUsedAt", "lastUsedBy")));
        TextTable users = new TextTable("USER", "KIND", "USES");
        usage.path("applications").forEach(user -> users.row(texts(user, "name", "kind", "uses")));
        String since = usage.path("since").asText();
        return usage.path("applications").isEmpty()
                ? "No use recorded since %s.%n".formatted(since)
                : "Uses since %s%n%n%s%n%s".formatted(since, keys, users);
    }
}
