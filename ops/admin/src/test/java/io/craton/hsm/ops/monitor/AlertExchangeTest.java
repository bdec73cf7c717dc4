package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.monitor.AlertExchange.Report;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AlertExchangeTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_000);
    private static final List<String> MEMBERS = List.of("n1", "n2");

    private SharedAlerts state = SharedAlerts.NONE;

    private List<AlertEvent> write(String node, Report report, boolean withDetails) {
        List<AlertEvent> events = new AlertExchange(node, 0).events(state, report, withDetails, NOW);
        events.forEach(event -> state = state.after(event));
        return events;
    }

    private static Report ofDisk(String subject, String detail) {
        return new Report(
                List.of(new Alert(AlertKind.DISK_SPACE_LOW, subject, detail, NOW)), Optional.empty(), MEMBERS);
    }

    @Test
    void aHealthyClusterWritesOnce() {
        Report leader = new Report(List.of(), Optional.of(List.of()), MEMBERS);

        assertThat(write("n2", new Report(List.of(), Optional.empty(), MEMBERS), true))
                .isEmpty();
        assertThat(write("n1", leader, true)).containsExactly(new AlertEvent.TrackingBegan(NOW.toEpochMilli()));
        assertThat(write("n1", leader, true)).isEmpty();
    }

    @Test
    void aChangedDetailWaitsForItsTurn() {
        assertThat(write("n2", ofDisk("n2", "9 MiB"), false)).hasSize(1);
        assertThat(write("n2", ofDisk("n2", "9 MiB"), true)).isEmpty();
        assertThat(write("n2", ofDisk("n2", "8 MiB"), false)).isEmpty();
        assertThat(write("n2", ofDisk("n2", "8 MiB"), true)).hasSize(1);
    }

    @Test
    void theLeaderDropsTheAlertsOfRemovedNodes() {
        write("n2", ofDisk("n2", ""), true);
        write("n3", ofDisk("n3", ""), true);

        write("n1", new Report(List.of(), Optional.of(List.of()), MEMBERS), true);

        assertThat(state.reports()).containsOnlyKeys("n2");
    }

    @Test
    void reportsNoMoreThanTheLimit() {
        List<Alert> many = IntStream.rangeClosed(0, SharedAlerts.MAX_REPORTED)
                .mapToObj(i -> new Alert(AlertKind.CERTIFICATE_EXPIRING, "c" + i, "", NOW))
                .toList();
        Report report = new Report(many, Optional.empty(), MEMBERS);

        write("n2", report, true);

        assertThat(state.reportedBy("n2")).isEqualTo(many.subList(0, SharedAlerts.MAX_REPORTED));
        assertThat(write("n2", report, true)).isEmpty();
    }
}
