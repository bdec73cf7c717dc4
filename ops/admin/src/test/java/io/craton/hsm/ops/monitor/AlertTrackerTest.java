package io.craton.hsm.ops.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlertTrackerTest {
    private static final Finding DOWN = Finding.shared(AlertKind.NODE_UNREACHABLE, "n2", "Down.");
    private static final Finding LAG = Finding.shared(AlertKind.NODE_LAGGING, "n2", "Behind.");
    private static final Finding PIN = Finding.shared(AlertKind.PIN_LOCKED, "payments", "Locked.");

    private final AlertTracker tracker = new AlertTracker(Duration.ofSeconds(10), 0);
    private Map<Alert.Key, Instant> agreed = Map.of();

    private List<Alert> at(int second, Finding... findings) {
        tracker.update(List.of(findings), agreed, Instant.ofEpochSecond(second), second * 1_000_000_000L);
        return tracker.shared();
    }

    @Test
    void anAlertStartsAfterItsDelayAndDatesFromItsCause() {
        at(0);
        assertThat(at(1, DOWN, LAG)).isEmpty();
        assertThat(at(10, DOWN, LAG)).isEmpty();
        assertThat(at(11, DOWN, LAG)).containsExactly(new Alert(DOWN.kind(), "n2", "Down.", Instant.ofEpochSecond(1)));
        assertThat(tracker.isWaiting()).isTrue();
        assertThat(at(31, DOWN, LAG)).hasSize(2);
        assertThat(tracker.isWaiting()).isFalse();
    }

    @Test
    void separateShortFaultsRaiseNoAlert() {
        for (int second = 0; second < 200; second += 15) {
            assertThat(at(second)).isEmpty();
            assertThat(at(second + 1, DOWN)).isEmpty();
            assertThat(at(second + 9, DOWN)).isEmpty();
            assertThat(at(second + 10)).isEmpty();
        }
    }

    @Test
    void aFlappingConditionRaisesAnAlert() {
        at(0);
        for (int second = 1; second < 11; second += 2) {
            assertThat(at(second, DOWN)).isEmpty();
            assertThat(at(second + 1)).isEmpty();
        }
        assertThat(at(11, DOWN)).hasSize(1);
    }

    @Test
    void aShortRecoveryNeitherEndsAnAlertNorChangesItsStart() {
        at(0);
        at(1, DOWN);
        List<Alert> active = at(11, DOWN);

        assertThat(at(12)).isEqualTo(active);
        assertThat(at(16, DOWN)).isEqualTo(active);
        assertThat(at(17)).isEqualTo(active);
        assertThat(at(21)).isEqualTo(active);
        assertThat(at(22)).isEmpty();
        assertThat(tracker.isWaiting()).isFalse();
    }

    @Test
    void anAlertWithoutADelayStartsAndEndsAtOnce() {
        assertThat(at(0, PIN, DOWN)).map(Alert::kind).containsExactly(AlertKind.PIN_LOCKED);
        assertThat(at(1)).isEmpty();
    }

    @Test
    void aStartingNodeWaitsAMinuteForTheOthers() {
        at(0, DOWN);

        assertThat(at(59, DOWN)).isEmpty();
        assertThat(at(60, DOWN)).hasSize(1);
    }

    @Test
    void aStartingNodeStopsWaitingOnceAllNodesHaveServed() {
        at(0, DOWN, LAG);
        at(5, LAG);
        at(6, DOWN, LAG);

        assertThat(at(16, DOWN, LAG)).map(Alert::kind).containsExactly(DOWN.kind());
    }

    @Test
    void theStartTimeOfTheClusterAppliesAtOnceAndOutlastsItsRecord() {
        agreed = Map.of(DOWN.key(), Instant.ofEpochSecond(-500));
        assertThat(at(0, DOWN)).map(Alert::since).containsExactly(Instant.ofEpochSecond(-500));

        agreed = Map.of();
        assertThat(at(1, DOWN)).map(Alert::since).containsExactly(Instant.ofEpochSecond(-500));
    }

    @Test
    void combinesFindingsAboutOneSubjectAndBoundsTheirTexts() {
        Finding other = Finding.shared(AlertKind.PIN_LOCKED, "payments", "Also\nlocked.");
        Finding huge = Finding.shared(AlertKind.PIN_LOCKED, "x".repeat(1_000), "y".repeat(1_000));

        List<Alert> alerts = at(0, PIN, other, PIN, huge);

        assertThat(alerts.getFirst().detail()).startsWith("Locked. Also").doesNotContain("\n");
        assertThat(alerts.getLast().subject()).hasSize(129);
        assertThat(alerts.getLast().detail()).hasSize(Finding.MAX_DETAIL_CHARS);
    }
}
