package io.craton.hsm.actors.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Pace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CryptoDispatcherTest {
    private static final ApplicationId APPLICATION = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final CryptoDispatcher.Load IDLE = new CryptoDispatcher.Load(0, 0, 0, 0, 0, 0);

    private final CryptoDispatcher dispatcher = CryptoDispatcher.of(2);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    @AfterEach
    void close() {
        mayEnd.countDown();
        dispatcher.close();
    }

    @Test
    void runsWorkOnTheThreadThatAsks() {
        assertThat(quickly(Thread::currentThread)).isEqualTo(Outcome.done(Thread.currentThread()));
        assertThat(slowly(Thread::currentThread)).isEqualTo(Outcome.done(Thread.currentThread()));
        assertThat(dispatcher.load()).isEqualTo(IDLE);
    }

    @Test
    void limitsConcurrencyToItsPermits() {
        CompletableFuture<?> first = occupy(Pace.QUICK);
        CompletableFuture<?> second = occupy(Pace.QUICK);
        await().until(() -> dispatcher.load().quickRunning() == 2);
        CompletableFuture<Outcome<String>> third = CompletableFuture.supplyAsync(() -> quickly(() -> "ran"));
        await().until(() -> dispatcher.load().quickWaiting() == 1);
        assertThat(third).isNotDone();
        mayEnd.countDown();
        assertThat(third.join()).isEqualTo(Outcome.done("ran"));
        CompletableFuture.allOf(first, second).join();
        assertThat(dispatcher.load()).isEqualTo(IDLE);
    }

    @Test
    void refusesWorkThatGetsNoPlaceBeforeItsDeadline() {
        var _ = occupy(Pace.QUICK);
        var _ = occupy(Pace.QUICK);
        await().until(() -> dispatcher.load().quickRunning() == 2);
        long started = System.nanoTime();
        Duration timeout = Duration.ofMillis(50);
        assertThat(dispatcher.onCallerThread(call(timeout), Pace.QUICK, () -> Outcome.done("ran")))
                .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        assertThat(System.nanoTime() - started).isGreaterThanOrEqualTo(timeout.toNanos());
        assertThat(dispatcher.load().refused()).isEqualTo(1);
    }

    @Test
    void quickWorkFindsAPlaceAtOnceWhileSlowWorkFillsAllOfItsOwn() {
        try (CryptoDispatcher four = CryptoDispatcher.of(4)) {
            for (int i = 0; i < 5; i++) {
                var _ = occupy(four, Pace.SLOW);
            }
            await().until(() -> four.load().slowRunning() == 2 && four.load().slowWaiting() == 3);

            Call atOnce = call(Duration.ZERO);
            assertThat(four.onCallerThread(atOnce, Pace.QUICK, () -> Outcome.done("signed")))
                    .isEqualTo(Outcome.done("signed"));
            assertThat(four.onCallerThread(atOnce, Pace.SLOW, () -> Outcome.done("generated")))
                    .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        }
    }

    @Test
    void oneOwnerCannotHoldAllSlowWorkEvenWithTwoCores() {
        List<CompletableFuture<?>> held = List.of(occupy(Pace.SLOW), occupy(Pace.SLOW), occupy(Pace.SLOW));
        await().until(() ->
                dispatcher.load().slowRunning() == 1 && dispatcher.load().slowWaiting() == 2);

        assertThat(slowlyAtOnce(0, 1, () -> Outcome.done("another process")))
                .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        assertThat(slowlyAtOnce(1, 0, () -> Outcome.done("another owner"))).isEqualTo(Outcome.done("another owner"));
        assertThat(slowlyAtOnce(1, 0, () -> slowlyAtOnce(2, 0, () -> Outcome.done("a third owner"))))
                .isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        assertThat(slowlyAtOnce(2, 0, () -> Outcome.done("later"))).isEqualTo(Outcome.done("later"));

        mayEnd.countDown();
        held.forEach(CompletableFuture::join);
        assertThat(dispatcher.load().slowRunning()).isZero();
    }

    private Outcome<String> slowlyAtOnce(int owner, int process, Supplier<Outcome<String>> work) {
        byte[] id = new byte[ApplicationId.BYTES];
        id[0] = (byte) owner;
        id[ApplicationId.BYTES - 1] = (byte) process;
        return dispatcher.onCallerThread(call(new ApplicationId(Octets.wrap(id)), Duration.ZERO), Pace.SLOW, work);
    }

    @Test
    void refusesAtOnceWhatAnApplicationAsksForBeyondItsBound() {
        for (int i = 0; i <= CryptoDispatcher.MAX_WAITING_SLOW; i++) {
            var _ = occupy(Pace.SLOW);
        }
        await().until(() -> dispatcher.load().slowWaiting() == CryptoDispatcher.MAX_WAITING_SLOW);

        Call call = call(PATIENCE);
        assertThat(dispatcher.onCallerThread(call, Pace.SLOW, () -> Outcome.done("generated")))
                .isEqualTo(Outcome.refused(NodeRefusal.QUEUE_FULL));
        assertThat(dispatcher.load().refused()).isEqualTo(1);
    }

    @Test
    void releasesThePermitWhenTheWorkFails() {
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> quickly(CryptoDispatcherTest::fail)).isInstanceOf(IllegalStateException.class);
        }
        assertThat(dispatcher.load().quickRunning()).isZero();
    }

    @Test
    void treatsAnInterruptAsTheDeadlineAndKeepsIt() {
        var _ = occupy(Pace.QUICK);
        var _ = occupy(Pace.QUICK);
        await().until(() -> dispatcher.load().quickRunning() == 2);
        Thread.currentThread().interrupt();
        assertThat(quickly(() -> "ran")).isEqualTo(Outcome.refused(Fault.DEVICE_ERROR));
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void countsWhoWaitsForATurnToWorkOnAPin() {
        PinScheduler.Pin pin = new PinScheduler.Pin(new SlotId(1), Role.USER);
        for (int i = 0; i <= PinScheduler.MAX_WAITING; i++) {
            assertThat(dispatcher.requestPinTurn(APPLICATION.owner(), pin)).isPresent();
        }
        assertThat(dispatcher.load().pinsWaiting()).isEqualTo(PinScheduler.MAX_WAITING);
        assertThat(dispatcher.requestPinTurn(APPLICATION.owner(), pin)).isEmpty();
        assertThat(dispatcher.load().refused()).isEqualTo(1);
    }

    @Test
    void keepsPinChecksOffThePlaces() {
        var _ = submitBlocked(1);
        var _ = submitBlocked(2);
        assertThat(quickly(() -> "ran")).isEqualTo(Outcome.done("ran"));
    }

    @Test
    void acceptsNoPinChecksOnceClosed() {
        dispatcher.close();
        assertThat(dispatcher.submit(() -> 1).toCompletableFuture()).isCompletedExceptionally();
    }

    @Test
    void needsAtLeastOneThread() {
        assertThatThrownBy(() -> CryptoDispatcher.of(0)).isInstanceOf(IllegalArgumentException.class);
        CryptoDispatcher.of(1).close();
    }

    private <T> Outcome<T> quickly(Supplier<T> work) {
        return dispatcher.onCallerThread(call(PATIENCE), Pace.QUICK, () -> Outcome.done(work.get()));
    }

    private <T> Outcome<T> slowly(Supplier<T> work) {
        return dispatcher.onCallerThread(call(PATIENCE), Pace.SLOW, () -> Outcome.done(work.get()));
    }

    private CompletableFuture<?> occupy(Pace pace) {
        return occupy(dispatcher, pace);
    }

    private CompletableFuture<?> occupy(CryptoDispatcher occupied, Pace pace) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            occupied.onCallerThread(call(PATIENCE), pace, () -> Outcome.done(waitUntilTheTestEnds()));
            ended.complete(null);
        });
        return ended;
    }

    private CompletableFuture<Integer> submitBlocked(int answer) {
        return dispatcher
                .submit(() -> {
                    waitUntilTheTestEnds();
                    return answer;
                })
                .toCompletableFuture();
    }

    private boolean waitUntilTheTestEnds() {
        try {
            return mayEnd.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String fail() {
        throw new IllegalStateException("as the test asked");
    }

    private static Call call(Duration timeout) {
        return call(APPLICATION, timeout);
    }

    private static Call call(ApplicationId application, Duration timeout) {
        return new Call(
                Principal.application("test", AccessPolicy.UNRESTRICTED),
                application,
                1,
                1,
                System.nanoTime() + timeout.toNanos(),
                0);
    }
}
