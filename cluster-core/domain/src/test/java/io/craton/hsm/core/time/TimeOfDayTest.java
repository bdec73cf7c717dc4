package io.craton.hsm.core.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TimeOfDayTest {
    private static final Instant RIGHT = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant WRONG = RIGHT.plus(Duration.ofDays(100));

    private final TimeOfDay clock = new TimeOfDay();

    /** The time of a node whose own clock is wrong. */
    private record Vote(AtomicBoolean decided) implements ClusterTime {
        @Override
        public boolean isAgreed() {
            return decided.get();
        }

        @Override
        public Instant instant() {
            return decided.get() ? RIGHT : WRONG;
        }
    }

    @Test
    void judgesNoCredentialUntilTheTimeIsAgreed() {
        AtomicBoolean decided = new AtomicBoolean();
        clock.follow(new Vote(decided));
        Clock forCredentials = TimeOfDay.agreedOnly(clock, IllegalStateException::new);

        assertThatThrownBy(forCredentials::millis).isInstanceOf(IllegalStateException.class);
        assertThat(clock.awaitAgreed(Duration.ZERO)).isFalse();
        decided.set(true);
        assertThat(forCredentials.instant()).isEqualTo(RIGHT);
    }

    @Test
    void letsARequestWaitForANodeThatHasJustStarted() {
        AtomicBoolean decided = new AtomicBoolean();
        clock.follow(new Vote(decided));

        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(() -> decided.set(true));

        assertThat(clock.awaitAgreed(Duration.ofMinutes(1))).isTrue();
        assertThat(clock.instant()).isEqualTo(RIGHT);
    }

    @Test
    void keepsTheAgreedTimeWhileTheNodeRejoinsItsCluster() {
        clock.follow(new Vote(new AtomicBoolean(true)));
        clock.follow(new Vote(new AtomicBoolean()));
        clock.follow(new Vote(new AtomicBoolean()));

        assertThat(clock.isAgreed()).isTrue();
        assertThat(clock.instant()).isEqualTo(RIGHT);

        clock.follow(ClusterTime.of(() -> RIGHT.plusSeconds(1)));
        assertThat(clock.instant()).isEqualTo(RIGHT.plusSeconds(1));
    }
}
