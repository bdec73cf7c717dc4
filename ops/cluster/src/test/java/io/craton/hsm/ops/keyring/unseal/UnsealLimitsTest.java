package io.craton.hsm.ops.keyring.unseal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UnsealLimitsTest {
    private static final Duration LIFETIME = Duration.ofMinutes(30);

    private final AtomicLong nanos = new AtomicLong(-1);

    private final GuessLimiter limiter = new GuessLimiter(nanos::get);

    /** Makes a wrong guess if that is allowed, and returns the delay. */
    private Duration guess(String address) {
        try (GuessLimiter.Attempt attempt = limiter.begin(InetAddress.ofLiteral(address))) {
            attempt.wrong();
            return attempt.delay();
        }
    }

    private void useUpFirstAttempts(String address) {
        for (int i = 0; i < GuessLimiter.SOURCE_BURST; i++) {
            assertThat(guess(address)).isZero();
        }
    }

    @Test
    void delaysAnAddressAfterFiveFailuresButNotOthers() {
        useUpFirstAttempts("2001:db8::1");

        assertThat(guess("2001:db8::2")).isEqualTo(GuessLimiter.SOURCE_INTERVAL);
        assertThat(guess("192.0.2.1")).isZero();
        nanos.addAndGet(GuessLimiter.SOURCE_INTERVAL.toNanos());
        assertThat(guess("2001:db8::1")).isZero();
        nanos.addAndGet(GuessLimiter.MEMORY.toNanos());
        useUpFirstAttempts("2001:db8::1");
    }

    @Test
    void manyAddressesDelayEachOtherButNotAHolderWhoMistypes() {
        for (int i = 1; i <= 200; i++) {
            useUpFirstAttempts("192.0.2." + i);
        }
        nanos.addAndGet(GuessLimiter.SOURCE_INTERVAL.toNanos());

        assertThat(guess("192.0.2.1")).isZero();
        assertThat(guess("192.0.2.2")).isEqualTo(GuessLimiter.TOTAL_INTERVAL);
        useUpFirstAttempts("192.0.2.201");
    }

    @Test
    void correctSecretsAreNotCounted() {
        for (int i = 0; i <= GuessLimiter.SOURCE_BURST; i++) {
            limiter.begin(InetAddress.ofLiteral("192.0.2.1")).close();
        }

        useUpFirstAttempts("192.0.2.1");
    }

    @Test
    void aNetworkWithoutFailuresGoesFirst() throws InterruptedException {
        useUpFirstAttempts("192.0.2.1");
        List<String> served = new CopyOnWriteArrayList<>();
        try (GuessLimiter.Attempt running = limiter.begin(InetAddress.ofLiteral("192.0.2.2"))) {
            assertThat(running.awaitTurn(LIFETIME)).isTrue();
            for (String address : List.of("192.0.2.3", "198.51.100.1")) {
                Thread caller = Thread.ofPlatform().daemon().start(() -> {
                    try (GuessLimiter.Attempt attempt = limiter.begin(InetAddress.ofLiteral(address))) {
                        served.add(attempt.awaitTurn(LIFETIME) ? address : "timed out");
                    } catch (InterruptedException e) {
                        served.add("interrupted");
                    }
                });
                await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);
            }
        }

        await().untilAsserted(() -> assertThat(served).containsExactly("198.51.100.1", "192.0.2.3"));
    }

    @Test
    void letsSharesExpireEvenIfAPeerClaimsALongerLife() throws InvalidShareException {
        try (ShareSet.Split split = ShareSet.split(3, 3, ModuleRandom::fill);
                SharePool pool = new SharePool(LIFETIME, nanos::get)) {
            pool.add(split.set(), split.shares().get(0), Duration.ofDays(1));
            nanos.addAndGet(LIFETIME.toNanos() - 1);
            pool.add(split.set(), split.shares().get(1), LIFETIME);
            assertThat(pool.numbers(split.set())).containsExactly(1, 2);

            nanos.incrementAndGet();

            assertThat(pool.numbers(split.set())).containsExactly(2);
            assertThat(pool.expire()).containsExactly(1);
            assertThat(pool.expire()).isEmpty();
        }
    }

    @Test
    void dropsTheFirstSetWhenThereAreTooMany() throws InvalidShareException {
        List<ShareSet> sets = new ArrayList<>();
        try (SharePool pool = new SharePool(LIFETIME, nanos::get)) {
            for (int i = 0; i <= SharePool.MAX_SETS; i++) {
                try (ShareSet.Split split = ShareSet.split(2, 2, ModuleRandom::fill)) {
                    pool.add(split.set(), split.shares().getFirst(), LIFETIME);
                    sets.add(split.set());
                }
            }

            assertThat(sets).filteredOn(set -> pool.numbers(set).isEmpty()).containsExactly(sets.getFirst());
        }
    }
}
