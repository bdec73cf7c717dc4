package io.craton.hsm.ops.cli.cluster;

import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.NodeTests;
import io.craton.hsm.ops.api.cluster.ClusterApi.SelfTests;
import io.craton.hsm.ops.cli.client.PlainText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.cli.command.TextTable;
import java.util.List;

/** Formats self-test results as text. */
final class SelfTestText {
    private SelfTestText() {}

    static String of(SelfTests all) {
        TextTable backends = ClusterText.backendTable();
        all.nodes()
                .forEach(node -> node.backends()
                        .forEach(it -> backends.row(
                                node.node(), it.name(), it.version(), it.usable() ? "yes" : "NO", it.detail())));
        return ClusterText.approvedOnly(all.approvedOnly()) + backends + "\n" + tests(all.nodes()) + "\nNot tested:\n"
                + PlainText.lines(all.notTested().stream().map("  "::concat).toList());
    }

    static String tests(List<NodeTests> nodes) {
        TextTable table = new TextTable("NODE", "BACKEND", "TESTED AT", "TEST", "SOURCE", "RESULT", "DURATION");
        for (NodeTests node : nodes) {
            for (ClusterApi.BackendTests backend : node.backends()) {
                for (ClusterApi.KnownAnswer test : backend.tests()) {
                    table.row(
                            node.node(),
                            backend.name(),
                            backend.tested(),
                            test.name(),
                            test.source(),
                            test.passed() ? "passed" : "FAILED",
                            test.micros() + " µs");
                }
            }
        }
        return table.toString();
    }
}
