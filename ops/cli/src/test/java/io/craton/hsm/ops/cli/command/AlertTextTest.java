package io.craton.hsm.ops.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.api.cluster.AlertView;
import io.craton.hsm.ops.api.cluster.ClusterView;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlertTextTest {
    private static AlertView alert(String id, AlertView.Severity severity, String subject) {
        return new AlertView(id, severity, "", "node", subject, "", Instant.EPOCH, "Act.", "");
    }

    private static AlertView drained(String node) {
        return alert("node-drained", AlertView.Severity.WARNING, node);
    }

    private static String summary(boolean hasQuorum, AlertView... alerts) {
        var tolerance = new ClusterView.FailureTolerance(hasQuorum, 0, "");
        return AlertText.summary(
                new ClusterView("prod", "n1", tolerance, List.of(alerts), List.of(), 1, false, List.of(), List.of()));
    }

    @Test
    void theExitCodeMatchesTheMostSevereAlert() {
        assertThat(AlertText.exitCode(List.of())).isZero();
        assertThat(AlertText.exitCode(List.of(drained("n1")))).isEqualTo(8);
        assertThat(AlertText.exitCode(List.of(alert("pin-locked", AlertView.Severity.CRITICAL, "t"), drained("n1"))))
                .isEqualTo(9);
        assertThat(AlertText.exitCode(List.of(alert("no-quorum", AlertView.Severity.CRITICAL, "prod"), drained("n1"))))
                .isEqualTo(4);
    }

    @Test
    void theSummaryHasEachActionOnce() {
        assertThat(summary(true, drained("n1"), drained("n2")))
                .contains("n1", "n2")
                .containsOnlyOnce("node-drained: Act.");
    }

    @Test
    void doesNotReassureWhileAnAlertIsPending() {
        assertThat(summary(false)).startsWith("No alert has started yet.");
    }

    @Test
    void saysThatNoAlertIsActive() {
        assertThat(summary(true)).isEqualTo("No active alerts.\n");
    }
}
