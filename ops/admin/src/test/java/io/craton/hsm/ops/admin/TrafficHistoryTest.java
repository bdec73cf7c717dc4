package io.craton.hsm.ops.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrafficHistoryTest {
    private static final Instant START = Instant.parse("2026-12-01T10:00:00Z");

    @TempDir
    Path directory;

    private Instant now = START;
    private List<NodeAnswer> nodes = List.of();
    private final TrafficHistory history = new TrafficHistory(() -> now);

    @Test
    void addsUpTheOperationsOfAllNodesByMinute() {
        add(0, node("n1", 100), node("n2", 10));
        add(30, node("n1", 140), node("n2", 20));
        add(31, node("n1", 150), node("n2", 20));

        Traffic first = history.between(START, START.plusSeconds(60));
        assertThat(first.succeeded()).isEqualTo(50);
        assertThat(first.failed()).isEqualTo(5);
        assertThat(first.millis()).isEqualTo(30_000);
        assertThat(history.between(START.plusSeconds(60), Instant.MAX).succeeded())
                .isEqualTo(10);
        assertThat(history.recent().succeeded()).isEqualTo(60);
    }

    @Test
    void countsNothingForANodeThatWasSilentOrRestarted() {
        add(0, node("n1", 1_000), silent("n2"));
        add(4, node("n1", 5), node("n2", 900));

        assertThat(history.recent().succeeded()).isZero();
    }

    @Test
    void leavesAGapAfterALongPause() {
        add(0, node("n1", 0));
        add(TrafficHistory.MAX_INTERVAL.toSeconds() + 1, node("n1", 10));

        assertThat(history.minutes()).isEmpty();
    }

    @Test
    void keepsOneDayEvenIfTheClockIsSetBack() {
        for (long minute = 0; minute <= TrafficHistory.RETENTION.toMinutes() + 1; minute++) {
            add(60, node("n1", minute));
        }
        assertThat(history.minutes()).hasSize((int) TrafficHistory.RETENTION.toMinutes());

        add(-3_600, node("n1", 0));
        add(4, node("n1", 0));
        assertThat(history.minutes().lastKey()).isBefore(now);
    }

    @Test
    void survivesARestartInAFormatThatDoesNotChange() throws IOException {
        try (TrafficRecorder recorder = recorder()) {
            sample(recorder, 0, 0);
            sample(recorder, 4, 70);
        }

        assertThat(Files.readString(file()))
                .isEqualTo("craton-traffic 1\n1796119200 4000 7 0 0 70 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n");
        try (TrafficRecorder recorder = recorder()) {
            assertThat(recorder.history().between(START, Instant.MAX).succeeded())
                    .isEqualTo(70);
        }
    }

    @Test
    void savesPeriodicallyButNotWhileIdle() {
        try (TrafficRecorder recorder = recorder()) {
            for (int minute = 0; minute <= TrafficRecorder.SAVE_INTERVAL.toMinutes(); minute++) {
                sample(recorder, 60, 0);
            }
            assertThat(file()).doesNotExist();

            for (int minute = 0; minute <= TrafficRecorder.SAVE_INTERVAL.toMinutes(); minute++) {
                sample(recorder, 60, 1);
            }
            assertThat(file()).exists();
        }
    }

    @Test
    void ignoresADamagedOrOversizedFile() throws IOException {
        String line = "1796119200" + " 1".repeat(19) + "\n";
        for (String text : List.of(
                "",
                "other\n",
                "craton-traffic 1\n1 2\n",
                "craton-traffic 1\n" + line.repeat(TrafficFile.MAX_BYTES / line.length() + 1))) {
            Files.writeString(file(), text);
            try (TrafficRecorder recorder = recorder()) {
                assertThat(recorder.history().minutes()).isEmpty();
            }
        }
    }

    private Path file() {
        return directory.resolve(TrafficFile.NAME);
    }

    private TrafficRecorder recorder() {
        return new TrafficRecorder(file(), () -> nodes, () -> now);
    }

    private void sample(TrafficRecorder recorder, long afterSeconds, long done) {
        now = now.plusSeconds(afterSeconds);
        nodes = List.of(node("n1", done));
        recorder.sample();
    }

    private void add(long afterSeconds, NodeAnswer... answers) {
        now = now.plusSeconds(afterSeconds);
        var _ = history.add(List.of(answers));
    }

    private static NodeAnswer silent(String name) {
        return new NodeAnswer.Silent(name, Optional.empty());
    }

    private static NodeAnswer node(String name, long done) {
        List<Long> buckets = new ArrayList<>(Collections.nCopies(OperationUse.BUCKETS, 0L));
        buckets.set(2, done);
        return new NodeAnswer.Described(
                new NodeDescription(
                        name,
                        "1",
                        new NodeDescription.Levels(2, 2),
                        0,
                        1,
                        true,
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(new OperationUse(Mechanism.ECDSA, Operation.SIGN, done / 10, done * 30_000, buckets)),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        new NodeDescription.CryptoStatus(false, ""),
                        List.of()),
                Instant.EPOCH);
    }
}
