package io.craton.hsm.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final long SECOND = TokenBucket.FILL_NANOS;
    private static final long TENTH = TokenBucket.costNanos(10);

    /** The clock overflows during each test. */
    private static final long START = Long.MAX_VALUE - SECOND / 2;

    private final TokenBucket bucket = new TokenBucket(START);

    @Test
    void admitsTheCallsOfOneSecondAtOnceThenQueuesAndThenRefuses() {
        for (int i = 0; i < 10; i++) {
            assertThat(bucket.reserve(TENTH, SECOND, START)).isZero();
        }
        for (int i = 1; i <= 10; i++) {
            assertThat(bucket.reserve(TENTH, SECOND, START)).isEqualTo(i * TENTH);
        }
        assertThat(bucket.reserve(TENTH, SECOND, START)).isEqualTo(TokenBucket.REFUSED);
        assertThat(bucket.reserve(TENTH, SECOND, START + TENTH)).isEqualTo(SECOND);
    }

    @Test
    void savesNoMoreThanOneSecondWhileIdle() {
        long later = START + 100 * SECOND;

        assertThat(bucket.reserve(SECOND, 0, later)).isZero();
        assertThat(bucket.reserve(TENTH, 0, later)).isEqualTo(TokenBucket.REFUSED);
    }

    @Test
    void recoversFromAnyChargeOfAnotherNode() {
        bucket.charge(Long.MAX_VALUE, START);
        bucket.charge(Long.MIN_VALUE, START);

        assertThat(bucket.reserve(TENTH, SECOND, START + SECOND)).isEqualTo(TokenBucket.REFUSED);
        assertThat(bucket.reserve(SECOND, 0, START + TokenBucket.MAX_BACKLOG_NANOS))
                .isZero();
    }

    /** Three nodes, each with a caller that tries every millisecond, report to each other ten times a second. */
    @Test
    void keepsTheRateAcrossNodesThatChargeEachOther() {
        List<TokenBucket> nodes =
                Stream.generate(() -> new TokenBucket(START)).limit(3).toList();
        long cost = TokenBucket.costNanos(100);
        long[] unreported = new long[3];
        int[] admitted = new int[3];
        for (long millis = 0; millis < 100_000; millis++) {
            long now = START + millis * 1_000_000;
            for (int i = 0; i < 3; i++) {
                if (nodes.get(i).reserve(cost, SECOND, now) != TokenBucket.REFUSED) {
                    admitted[i]++;
                    unreported[i] += cost;
                }
                if (millis % 100 == i * 30L) {
                    nodes.get((i + 1) % 3).charge(unreported[i], now);
                    nodes.get((i + 2) % 3).charge(unreported[i], now);
                    unreported[i] = 0;
                }
            }
        }

        assertThat(admitted[0] + admitted[1] + admitted[2]).isBetween(10_000, 10_300);
        assertThat(List.of(admitted[0], admitted[1], admitted[2]))
                .allSatisfy(each -> assertThat(each).isGreaterThan(1_000));
    }
}
