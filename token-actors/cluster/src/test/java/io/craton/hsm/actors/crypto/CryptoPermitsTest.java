package io.craton.hsm.actors.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.crypto.CryptoPermits.Admission;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CryptoPermitsTest {
    private static final ApplicationId FLOOD = application(1);
    private static final ApplicationId OTHER = application(2);

    private final CryptoPermits places = new CryptoPermits(1, 20);
    private final List<ApplicationId> served = new CopyOnWriteArrayList<>();

    private static ApplicationId application(int owner) {
        return process(owner, 0);
    }

    private static ApplicationId process(int owner, int number) {
        byte[] id = new byte[ApplicationId.BYTES];
        id[0] = (byte) owner;
        id[ApplicationId.BYTES - 1] = (byte) number;
        return new ApplicationId(Octets.wrap(id));
    }

    private static long soon() {
        return System.nanoTime() + Duration.ofSeconds(30).toNanos();
    }

    /** A thread that waits for a permit, records that it was served, and releases it. */
    private Thread comeAndGo(ApplicationId application) {
        int before = places.waiting();
        Thread thread = Thread.ofPlatform().daemon().start(() -> {
            if (places.enter(application, soon()) == Admission.ADMITTED) {
                served.add(application);
                places.leave();
            }
        });
        await().until(() -> places.waiting() == before + 1);
        return thread;
    }

    @Test
    void servesApplicationsInTurnHoweverManyRequestsOneHasWaiting() throws InterruptedException {
        assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.ADMITTED);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            threads.add(comeAndGo(FLOOD));
        }
        threads.add(comeAndGo(OTHER));
        threads.add(comeAndGo(OTHER));

        places.leave();

        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(served).hasSize(22).startsWith(FLOOD, OTHER, FLOOD, OTHER, FLOOD, FLOOD);
        assertThat(places.taken()).isZero();
        assertThat(places.waiting()).isZero();
    }

    @Test
    void servesOwnersInTurnHoweverManyProcessesOneHas() throws InterruptedException {
        assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.ADMITTED);
        List<Thread> threads = Stream.of(FLOOD, FLOOD, process(1, 1), process(1, 2), OTHER, OTHER)
                .map(this::comeAndGo)
                .toList();

        places.leave();

        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(served).containsExactly(FLOOD, OTHER, process(1, 1), OTHER, process(1, 2), FLOOD);
    }

    @Test
    void limitsHowOftenNewRequestsOvertakeWaitingOnes() throws InterruptedException {
        assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.ADMITTED);
        Thread other = comeAndGo(OTHER);
        int overtook = 0;
        while (served.isEmpty()) {
            places.leave();
            assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.ADMITTED);
            overtook += served.isEmpty() ? 1 : 0;
        }
        assertThat(overtook).isLessThanOrEqualTo(CryptoPermits.MAX_OVERTAKING);
        places.leave();
        other.join();
    }

    @Test
    void refusesTheRequestsOfAnApplicationThatHasTooManyWaitingAndAcceptsThoseOfOthers() throws InterruptedException {
        assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.ADMITTED);
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            threads.add(comeAndGo(FLOOD));
        }

        assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.QUEUE_FULL);

        threads.add(comeAndGo(OTHER));
        places.leave();
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(served).hasSize(21);
    }

    @Test
    void aCancelledRequestPassesItsTurnOn() throws InterruptedException {
        assertThat(places.enter(FLOOD, soon())).isEqualTo(Admission.ADMITTED);
        AtomicBoolean late = new AtomicBoolean();
        Thread first =
                Thread.ofPlatform().daemon().start(() -> late.set(places.enter(FLOOD, soon()) == Admission.TIMED_OUT));
        await().until(() -> places.waiting() == 1);
        Thread second = comeAndGo(OTHER);

        first.interrupt();
        first.join();
        places.leave();
        second.join();

        assertThat(late).isTrue();
        assertThat(served).containsExactly(OTHER);
        assertThat(places.taken()).isZero();
    }

    @Test
    void neverExceedsOrLeaksPermits() throws InterruptedException {
        CryptoPermits three = new CryptoPermits(3, 20);
        AtomicInteger inside = new AtomicInteger();
        AtomicBoolean failed = new AtomicBoolean();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            ApplicationId application = application(i % 4);
            threads.add(Thread.ofPlatform().daemon().start(() -> {
                for (int round = 0; round < 5_000; round++) {
                    if (three.enter(application, soon()) != Admission.ADMITTED || inside.incrementAndGet() > 3) {
                        failed.set(true);
                    }
                    inside.decrementAndGet();
                    three.leave();
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(failed).isFalse();
        assertThat(three.taken()).isZero();
        assertThat(three.waiting()).isZero();
    }
}
