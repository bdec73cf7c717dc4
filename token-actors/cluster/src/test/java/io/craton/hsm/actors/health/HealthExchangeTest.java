package io.craton.hsm.actors.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.health.HealthReport;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HealthExchangeTest {
    private static HealthReport report(int patience) {
        return new HealthReport("n2", List.of(), List.of(), List.of(), List.of(), patience, false, List.of());
    }

    @Test
    void dropsAReportThatALaterOneHasOvertakenButNoneOfANewStart(@TempDir Path folder) {
        try (TestCluster cluster = new TestCluster(folder, 2)) {
            HealthExchange exchange = HealthExchange.start(cluster.start("n1"));

            exchange.receive(new HealthExchange.Envelope(report(6), 1, 50, Octets.EMPTY));
            exchange.receive(new HealthExchange.Envelope(report(7), 1, 20, Octets.EMPTY));
            assertThat(exchange.takeReports()).containsExactly(report(6));

            exchange.receive(new HealthExchange.Envelope(report(8), 1, 21, Octets.EMPTY));
            assertThat(exchange.takeReports()).as("no sign of life").isEmpty();

            exchange.receive(new HealthExchange.Envelope(report(9), 2, 1, Octets.EMPTY));
            assertThat(exchange.takeReports()).containsExactly(report(9));
        }
    }
}
