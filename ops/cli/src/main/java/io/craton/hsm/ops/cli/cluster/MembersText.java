package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.Optional;

/** Formats the membership of the Raft groups as text. */
final class MembersText {
    private MembersText() {}

    static String of(ClusterView cluster) {
        TextTable table = new TextTable("NODE", "STATE", "GROUP", "ROLE", "LAG", "LAST CONTACT");
        for (ClusterView.Node node : cluster.nodes()) {
            String name = node.name();
            for (ClusterView.Group group : cluster.groups()) {
                Optional<ClusterView.Member> member = group.member(name);
                table.row(
                        name,
                        ClusterText.state(node),
                        group.name(),
                        role(group, name),
                        member.map(ClusterView.Member::lagEntries).orElse(null),
                        member.map(MembersText::contact).orElse(""));
            }
        }
        return table.toString();
    }

    private static String contact(ClusterView.Member member) {
        long millis = member.lastContactMillis();
        return millis < 0 ? "never" : millis + " ms ago";
    }

    /** The node's role in the group. */
    static String role(ClusterView.Group group, String name) {
        if (group.members().isEmpty()) {
            return "unknown";
        }
        return group.member(name)
                .map(it -> it.role().text() + (it.leaves() ? ", leaving" : ""))
                .orElse("not a member");
    }
}
