package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.cluster.ClusterView;
import org.junit.jupiter.api.Test;

class ClusterTextTest {
    @Test
    void reportsWhereToFindOutWhyANodeIsDown() {
        assertThat(overview("{'name': 'n1', 'answers': true}, {'name': 'n2', 'answers': false}"))
                .contains("No response from n2. Run \"craton-hsm status\" on the node's machine to find the cause.");
        assertThat(overview("{'name': 'n1', 'answers': true}")).doesNotContain("No response");
    }

    private static String overview(String nodes) {
        String cluster = "{'name': 'prod', 'failureTolerance': {'words': ''}, 'nodes': [" + nodes + "]}";
        return ClusterText.overview(PartialJson.read(ClusterView.class, cluster));
    }
}
