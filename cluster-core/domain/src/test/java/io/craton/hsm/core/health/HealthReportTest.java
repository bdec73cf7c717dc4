package io.craton.hsm.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.health.HealthReport.Silence;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthReportTest {
    private static final Silence HEARD = new Silence("n2", 0, 0);
    private static final Silence ONLY_ON_RAFT_PORT = new Silence("n2", 20, 1);

    @Test
    void suspectsLargePacketsForAsLongAsOnlyTheActorPortIsSilentInEitherDirection() {
        assertThat(report(ONLY_ON_RAFT_PORT, HEARD).mayLoseLargePackets("n2")).isTrue();
        assertThat(report(HEARD, ONLY_ON_RAFT_PORT).mayLoseLargePackets("n2")).isTrue();
        assertThat(report(ONLY_ON_RAFT_PORT, HEARD).mayLoseLargePackets("n3")).isFalse();
    }

    @Test
    void doesNotSuspectThemOnAWorkingOrADeadLink() {
        assertThat(report(new Silence("n2", 1, 0), HEARD).mayLoseLargePackets("n2"))
                .isFalse();
        assertThat(report(new Silence("n2", 21, 20), HEARD).mayLoseLargePackets("n2"))
                .isFalse();
    }

    private static HealthReport report(Silence silence, Silence unheard) {
        return new HealthReport("n1", List.of(silence), List.of(unheard), List.of(), List.of(), 6, false, List.of());
    }
}
