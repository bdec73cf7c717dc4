package io.craton.hsm.actors.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.event.NoLogging$;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

class TicklessSchedulerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration SOON = Duration.ofMillis(5);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final ExecutionContext DIRECT = ExecutionContext.fromExecutor(Runnable::run);

    private final TicklessScheduler scheduler = new TicklessScheduler(
            ConfigFactory.empty(),
            NoLogging$.MODULE$,
            Thread.ofPlatform().daemon().factory());
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void close() {
        scheduler.close();
    }

    @Test
    void delaysATaskByAtMostAnEighthOfItsDelay() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            long delay = random.nextLong(1, 1L << random.nextInt(1, 50));
            assertThat(TicklessScheduler.alignedNanos(delay, random.nextLong())).isBetween(delay, delay + delay / 8);
        }
    }

    @Test
    void letsTimersThatStartAtAboutTheSameTimeEndTogether() {
        long second = Duration.ofSeconds(1).toNanos();
        long later = Duration.ofMillis(3).toNanos();

        assertThat(later + TicklessScheduler.alignedNanos(second, later))
                .isEqualTo(TicklessScheduler.alignedNanos(second, 0));
    }

    @Test
    void runsATaskAfterItsDelayAndCannotCancelItThen() {
        CompletableFuture<Long> ran = new CompletableFuture<>();
        long start = System.nanoTime();
        Cancellable task = scheduler.scheduleOnce(SOON, () -> ran.complete(System.nanoTime()), DIRECT);

        await().atMost(PATIENCE).until(ran::isDone);
        assertThat(ran.join() - start).isGreaterThanOrEqualTo(SOON.toNanos());
        assertThat(task.cancel()).isFalse();
        assertThat(task.isCancelled()).isFalse();
    }

    @Test
    void repeatsTasksUntilTheyAreCancelled() {
        AtomicInteger delayed = new AtomicInteger();
        Cancellable byRate = scheduler.scheduleAtFixedRate(Duration.ZERO, SOON, runs::incrementAndGet, DIRECT);
        Cancellable byDelay = scheduler.scheduleWithFixedDelay(SOON, SOON, delayed::incrementAndGet, DIRECT);

        await().atMost(PATIENCE).until(() -> runs.get() > 3 && delayed.get() > 3);
        assertThat(byRate.cancel()).isTrue();
        assertThat(byDelay.cancel()).isTrue();
        passSomeTime();
        int before = runs.get() + delayed.get();
        passSomeTime();
        assertThat(runs.get() + delayed.get()).isEqualTo(before);
    }

    private void passSomeTime() {
        CompletableFuture<Boolean> passed = new CompletableFuture<>();
        var _ = scheduler.scheduleOnce(SOON.multipliedBy(4), () -> passed.complete(true), DIRECT);
        await().atMost(PATIENCE).until(passed::isDone);
    }

    @Test
    void runsOnlyTheTasksThatAskForItWhenItCloses() {
        Scheduler.TaskRunOnClose wanted = runs::incrementAndGet;
        var _ = scheduler.scheduleOnce(NEVER, wanted, DIRECT);
        var _ = scheduler.scheduleOnce(NEVER, () -> runs.addAndGet(10), DIRECT);
        assertThat(scheduler.scheduleOnce(NEVER, wanted, DIRECT).cancel()).isTrue();

        scheduler.close();

        assertThat(runs).hasValue(1);
    }

    @Test
    void refusesTasksAfterItHasClosed() {
        scheduler.close();

        assertThatIllegalStateException().isThrownBy(() -> scheduler.scheduleOnce(SOON, () -> {}, DIRECT));
        assertThatIllegalStateException().isThrownBy(() -> scheduler.scheduleOnce(Duration.ZERO, () -> {}, DIRECT));
    }
}
