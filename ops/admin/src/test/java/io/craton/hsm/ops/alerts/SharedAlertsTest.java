package io.craton.hsm.ops.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.craton.hsm.actors.agreed.AgreedReply;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.ops.alerts.AlertEvent.BackupMade;
import io.craton.hsm.ops.alerts.AlertEvent.Reported;
import io.craton.hsm.ops.alerts.AlertEvent.TrackingBegan;
import io.craton.hsm.ops.alerts.SharedAlerts.Entry;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharedAlertsTest {
    private static final Entry PIN = new Entry("pin-locked", "t", "d", 3);
    private static final Reported REPORT = new Reported("n1", List.of(PIN));
    private static final SharedAlerts STATE = SharedAlerts.NONE
            .after(new TrackingBegan(1))
            .after(new BackupMade(2))
            .after(REPORT);

    private static final String REPORT_HEX = "00026e3101000a70696e2d6c6f636b65640001740001640000000000000003";

    @Test
    void trackingBeginsOnceAndTheLatestBackupCounts() {
        SharedAlerts later = STATE.after(new TrackingBegan(7)).after(new BackupMade(8));

        assertThat(later.trackedSince()).contains(Instant.ofEpochMilli(1));
        assertThat(later.lastBackup()).contains(Instant.ofEpochMilli(8));
        assertThat(STATE.after(STATE.noChange())).isEqualTo(STATE);
        assertThat(SharedAlerts.NONE.after(SharedAlerts.NONE.noChange())).isEqualTo(SharedAlerts.NONE);
    }

    @Test
    void anEmptyReportRemovesTheReporter() {
        assertThat(STATE.after(new Reported("n1", List.of())).reports()).isEmpty();
    }

    @Test
    void keepsButDoesNotShowTheAlertsOfANewerBuild() {
        SharedAlerts state = STATE.after(new Reported("n2", List.of(new Entry("future", "t", "d", 3), PIN)));

        assertThat(AlertCodec.decode(AlertCodec.encode(state))).isEqualTo(state);
        assertThat(state.reportedBy("n2")).map(Entry::of).containsExactly(PIN);
    }

    @Test
    void thePersistedFormDoesNotChange() {
        HexFormat hex = HexFormat.of();
        String state = "01" + "0000000000000001" + "0000000000000002" + "0001" + REPORT_HEX;
        assertThat(hex.formatHex(AlertCodec.encode(STATE))).isEqualTo(state);
        assertThat(AlertCodec.decode(hex.parseHex(state))).isEqualTo(STATE);
        Map.of(
                        new TrackingBegan(1),
                        "01010000000000000001",
                        new BackupMade(2),
                        "01020000000000000002",
                        REPORT,
                        "0103" + REPORT_HEX)
                .forEach((event, bytes) -> {
                    assertThat(hex.formatHex(AlertCodec.encodeEvent(event))).isEqualTo(bytes);
                    assertThat(AlertCodec.decodeEvent(hex.parseHex(bytes))).isEqualTo(event);
                });
    }

    @Test
    void refusesTruncatedLengthenedAndUnknownRecords() {
        byte[] whole = AlertCodec.encode(STATE);
        for (int length = 0; length <= whole.length + 1; length++) {
            byte[] other = Arrays.copyOf(whole, length);
            if (length != whole.length) {
                assertThatExceptionOfType(CorruptRecordException.class).isThrownBy(() -> AlertCodec.decode(other));
            }
        }
        assertThatExceptionOfType(CorruptRecordException.class)
                .isThrownBy(() -> AlertCodec.decodeEvent(new byte[] {1, 9}));
    }

    @Test
    void theLargestReportsOfTheLargestClusterFitIntoTheState() {
        Entry longest = new Entry("certificate-expiring", "\u2026".repeat(129), "\u2026".repeat(400), 1);
        SharedAlerts state = STATE;
        for (int reporter = 1; reporter <= 8; reporter++) {
            state = state.after(new Reported("n" + reporter, Collections.nCopies(SharedAlerts.MAX_REPORTED, longest)));
        }

        assertThat(AlertCodec.encode(state).length).isLessThan(AgreedReply.MAX_STATE_BYTES);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Reported("n1", Collections.nCopies(SharedAlerts.MAX_REPORTED + 1, PIN)));
    }
}
