package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.program.ProgramVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The table of contents of a support bundle: what was collected, what is missing, and why. */
final class BundleManifest {
    private final Instant created = Instant.now();
    private final List<NodeCollector.Result> results = new ArrayList<>();

    void add(NodeCollector.Result result) {
        results.add(result);
    }

    /** @param file absent in the bundle itself */
    record Contents(
            Instant created,
            String version,
            List<NodeCollector.Result> endpoints,
            Set<String> membersNotReached,
            @Nullable String file) {}

    Contents contents(@Nullable String file) {
        return new Contents(created, ProgramVersion.number(), results, membersNotReached(), file);
    }

    /** Members of the cluster that are down, or whose address is not among the endpoints. */
    private Set<String> membersNotReached() {
        Set<String> members = new TreeSet<>();
        results.forEach(result -> members.addAll(result.members()));
        results.forEach(result -> members.remove(Objects.toString(result.node(), "")));
        return members;
    }

    /** The API does not report the addresses of other nodes, so the user has to fill them in. */
    private List<String> adviceOnMembers(Set<String> members) {
        String names = String.join(", ", members);
        if (results.stream().anyMatch(result -> result.node() == null)) {
            return List.of("Members not reached: " + names + ". Check that --endpoint lists all nodes.");
        }
        List<String> endpoints = new ArrayList<>();
        results.forEach(result -> endpoints.add(result.endpoint()));
        members.forEach(member -> endpoints.add("https://HOST-OF-" + member + ":7103"));
        return List.of(
                "Members not asked, because your endpoints do not include them: " + names + ".",
                "Fill in their addresses in this command, run it, and create a new bundle:",
                "  craton-admin login --endpoint " + String.join(",", endpoints));
    }

    /** A line for each endpoint and each gap, and advice on how to fill the gaps. */
    String summary() {
        List<String> lines = new ArrayList<>();
        for (NodeCollector.Result result : results) {
            lines.add(result.endpoint()
                    + (result.node() == null ? "" : " (" + result.node() + ")")
                    + (result.missing().isEmpty() ? ": complete" : ": incomplete"));
            result.missing().forEach(it -> lines.add("  missing " + it.what() + ": " + it.reason()));
        }
        Set<String> members = membersNotReached();
        if (!members.isEmpty()) {
            lines.addAll(adviceOnMembers(members));
        }
        if (results.stream().anyMatch(result -> result.node() == null)) {
            lines.add("For a node that does not answer, also save its log: journalctl -u craton-hsm, or kubectl logs.");
        }
        return PlainText.lines(lines);
    }
}
