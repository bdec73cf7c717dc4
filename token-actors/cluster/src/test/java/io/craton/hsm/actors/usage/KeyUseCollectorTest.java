package io.craton.hsm.actors.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.hsm.CallNames;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.object.ObjectName;
import io.craton.hsm.core.usage.UsageReport;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class KeyUseCollectorTest {
    private static final SlotId SLOT = new SlotId(0);
    private static final ObjectHandle KEY = ObjectHandle.ofToken(1);

    private final List<UsageReport> sent = new ArrayList<>();
    private final Deque<CompletableFuture<Void>> unanswered = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ConcurrentLinkedDeque<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final KeyUseCollector uses =
            new KeyUseCollector("n1/00", this::send, (_, task) -> timers.add(task), () -> now);

    @Test
    void runsNoTimerAndSendsNothingWhileNoKeyIsUsed() {
        assertThat(timers).isEmpty();
        use(KEY, "tls");
        use(KEY, "tls");
        timers.remove().run();
        unanswered.remove().complete(null);

        assertThat(timers).isEmpty();
        assertThat(uses.report()).isDone();
        assertThat(sent).singleElement().returns(2L, KeyUseCollectorTest::total);
    }

    @Test
    void repeatsAReportUnchangedAndHoldsBackTheNext() {
        use(KEY, "tls");
        timers.remove().run();
        use(KEY, "tls");
        timers.remove().run();
        unanswered.remove().completeExceptionally(new TimeoutException());
        timers.remove().run();
        assertThat(sent).containsExactly(sent.getFirst(), sent.getFirst());

        unanswered.remove().complete(null);

        assertThat(sent).extracting(UsageReport::sequence).containsExactly(1L, 1L, 2L);
    }

    @Test
    void dropsAndCountsWhatExceedsItsLimits() {
        for (int key = 1; key <= KeyUseMeter.MAX_COUNTERS + 1; key++) {
            use(ObjectHandle.ofToken(key), "");
        }
        assertThat(uses.dropped()).isEqualTo(1);
        var _ = uses.series();
        use(ObjectHandle.ofToken(KeyUseCollector.MAX_WAITING + 1), "");
        use(KEY, "");
        reportAll();

        assertThat(uses.dropped()).isEqualTo(2);
        assertThat(sent.stream().mapToLong(KeyUseCollectorTest::total).sum())
                .isEqualTo(KeyUseCollector.MAX_WAITING + 1);
    }

    @Test
    void boundsTheSeriesAndMakesRoomWhenOneIsUnused() {
        for (int key = 1; key <= SeriesTable.MAX_SERIES + 2; key++) {
            use(ObjectHandle.ofToken(key), "key" + key);
        }
        assertThat(uses.series())
                .hasSize(SeriesTable.MAX_SERIES + 1)
                .contains(new KeyUseSeries(SLOT, KeyUseSeries.OTHER, KeyUseSeries.OTHER, 2));

        now = now.plus(SeriesTable.UNUSED);
        use(KEY, "renamed");

        assertThat(uses.series())
                .hasSize(SeriesTable.MAX_SERIES + 1)
                .contains(new KeyUseSeries(SLOT, "renamed", "web", 1));
    }

    @Test
    void countsEveryUseOnceWhileReportsAreTaken() {
        List<Thread> threads = Stream.generate(() -> Thread.ofPlatform()
                        .start(() -> IntStream.range(0, 50_000).forEach(_ -> use(KEY, "tls"))))
                .limit(3)
                .toList();
        while (threads.stream().anyMatch(Thread::isAlive)) {
            reportAll();
        }
        reportAll();

        assertThat(sent.stream().mapToLong(KeyUseCollectorTest::total).sum()).isEqualTo(150_000);
    }

    private void reportAll() {
        CompletableFuture<Void> reported = uses.report();
        while (!reported.isDone()) {
            unanswered.remove().complete(null);
        }
    }

    private CompletionStage<?> send(SlotId slot, UsageReport report) {
        assertThat(slot).isEqualTo(SLOT);
        sent.add(report);
        unanswered.add(new CompletableFuture<>());
        return unanswered.getLast();
    }

    private void use(ObjectHandle key, String label) {
        CallNames names = new CallNames(Caller.application("web", ""));
        names.note(key, new ObjectName(label, ""));
        uses.count(SLOT, key, names, false);
    }

    private static long total(UsageReport report) {
        return report.entries().stream()
                .mapToLong(entry -> entry.count().uses())
                .sum();
    }
}
