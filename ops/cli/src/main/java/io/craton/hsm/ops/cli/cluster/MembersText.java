package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.Optional;

/** Formats the membership of the Raft groups as text. */
final class MembersText {
    private MembersText() {}

    static String of(JsonNode cluster) {
        TextTable table = new TextTable("NODE", "STATE", "GROUP", "ROLE", "LAG", "LAST CONTACT");
        for (JsonNode node : cluster.path("nodes")) {
            String name = node.path("name").asText();
            for (JsonNode group : cluster.path("groups")) {
                Optional<JsonNode> member = member(group, name);
                table.row(
                        name,
                        ClusterText.state(node),
                        group.path("name").asText(),
                        role(group, name),
                        member.map(it -> it.path("lagEntries").asText()).orElse(""),
                        member.map(MembersText::contact).orElse(""));
            }
        }
        return table.toString();
    }

    private static String contact(JsonNode member) {
        long millis = member.path("lastContactMillis").asLong();
        return millis < 0 ? "never" : millis + " ms ago";
    }

    static Optional<JsonNode> member(JsonNode group, String name) {
        return ClusterText.stream(group.path("members"))
                .filter(member -> member.path("name").asText().equals(name))
                .findFirst();
    }

    /** The node's role in the group. */
    static String role(JsonNode group, String name) {
        if (group.path("members").isEmpty()) {
            return "unknown";
        }
        return member(group, name)
                .map(it -> it.path("role").asText() + (it.path("leaves").asBoolean() ? ", leaving" : ""))
                .orElse("not a member");
    }
}
