package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlertTextTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static ObjectNode alert(String id, String severity, String subject) {
        return JSON.createObjectNode()
                .put("id", id)
                .put("severity", severity)
                .put("subject", subject)
                .put("action", "Act.");
    }

    private static JsonNode response(ObjectNode... alerts) {
        return JSON.valueToTree(Map.of("alerts", List.of(alerts)));
    }

    @Test
    void theExitCodeMatchesTheMostSevereAlert() {
        ObjectNode warning = alert("node-drained", "warning", "n1");

        assertThat(AlertText.exitCode(response())).isZero();
        assertThat(AlertText.exitCode(response(warning))).isEqualTo(8);
        assertThat(AlertText.exitCode(response(alert("pin-locked", "critical", "t"), warning)))
                .isEqualTo(9);
        assertThat(AlertText.exitCode(response(alert("no-quorum", "critical", "prod"), warning)))
                .isEqualTo(4);
    }

    @Test
    void theSummaryHasEachActionOnce() {
        JsonNode two = response(alert("node-drained", "warning", "n1"), alert("node-drained", "warning", "n2"));

        assertThat(AlertText.summary(two)).contains("n1", "n2").containsOnlyOnce("node-drained: Act.");
    }

    @Test
    void doesNotReassureWhileAnAlertIsPending() {
        JsonNode lost = JSON.valueToTree(Map.of("alerts", List.of(), "failureTolerance", Map.of("quorum", false)));

        assertThat(AlertText.summary(lost)).startsWith("No alert has started yet.");
    }

    @Test
    void saysThatNoAlertIsActive() {
        assertThat(AlertText.summary(response())).isEqualTo("No active alerts.\n");
    }
}
