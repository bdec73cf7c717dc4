package io.craton.hsm.ops.keyring.unseal;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.shares.InvalidShareException;
import io.craton.hsm.core.shares.ShareSet;
import io.craton.hsm.crypto.random.ModuleRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class UnsealLimitsTest {
    private static final Duration LIFETIME = Duration.ofMinutes(30);

    private final AtomicLong nanos = new AtomicLong(-1);

    @Test
    void delaysAnAddressAfterFiveFailuresButNotOthers() {
        GuessLimiter limiter = new GuessLimiter(nanos::get);
        for (int i = 0; i < GuessLimiter.SOURCE_BURST; i++) {
            assertThat(limiter.delay("a")).isZero();
            limiter.failed("a");
        }

        assertThat(limiter.delay("a")).isEqualTo(GuessLimiter.SOURCE_INTERVAL);
        assertThat(limiter.delay("b")).isZero();
        nanos.addAndGet(GuessLimiter.SOURCE_INTERVAL.toNanos());
        assertThat(limiter.delay("a")).isZero();
    }

    @Test
    void boundsTheFailuresOfManyAddresses() {
        GuessLimiter limiter = new GuessLimiter(nanos::get);
        for (int i = 0; i < GuessLimiter.TOTAL_BURST; i++) {
            assertThat(limiter.delay("a" + i)).isZero();
            limiter.failed("a" + i);
        }

        assertThat(limiter.delay("b")).isEqualTo(GuessLimiter.TOTAL_INTERVAL);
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
