package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.cluster.ClusterView;
import org.junit.jupiter.api.Test;

class ClusterTextTest {
    @Test
    void reportsWhereToFindOutWhyANodeIsDown() throws JsonProcessingException {
        assertThat(overview("{'name': 'n1', 'answers': true}, {'name': 'n2', 'answers': false}"))
                .contains("No response from n2. Run \"craton-hsm status\" on the node's machine to find the cause.");
        assertThat(overview("{'name': 'n1', 'answers': true}")).doesNotContain("No response");
    }

    private static String overview(String nodes) throws JsonProcessingException {
        String cluster = "{'name': 'prod', 'failureTolerance': {'words': ''}, 'nodes': [" + nodes + "]}";
        return ClusterText.overview(ApiJson.MAPPER.readValue(cluster.replace('\'', '"'), ClusterView.class));
    }
}
