package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
    private static final int HEAVY = 1 << 20;

    private OpenConnections open = withDeadline(Duration.ofHours(1));
    private final List<Integer> closed = new CopyOnWriteArrayList<>();

    private static OpenConnections withDeadline(Duration deadline) {
        return new OpenConnections(OpenConnections.MAX, OpenConnections.MAX_PER_SOURCE, OpenConnections.MAX, deadline);
    }

    /** @param source the last part of the source address */
    private void open(int connection, int source) {
        open(connection, "192.0.2." + source);
    }

    private void open(int connection, String source) {
        open.opened(connection, InetAddress.ofLiteral(source), () -> closed.add(connection));
    }

    @Test
    void closesTheOldestOfASourceThatHasTooMany() {
        open(-1, 1);
        for (int i = 0; i < OpenConnections.MAX_PER_SOURCE; i++) {
            open(i, "2001:db8::" + i);
        }
        assertThat(closed).isEmpty();

        open(1_000, "2001:db8::ffff");

        assertThat(closed).containsExactly(0);
    }

    @Test
    void aFloodFromManyAddressesDisplacesOnlyItself() {
        open(-1, 1);
        for (int i = 0; i < 10_000; i++) {
            open(i, 2 + i % 200);
        }

        assertThat(closed).hasSize(10_001 - OpenConnections.MAX).doesNotContain(-1);
        assertThat(open.identified(-1)).isTrue();
        assertThat(open.identified(closed.getFirst())).isFalse();
    }

    @Test
    void identifiedConnectionsHaveALimitOfTheirOwnAndAreNeverDisplaced() {
        for (int i = 0; i < OpenConnections.MAX; i++) {
            open(i, 1);
            assertThat(open.identified(i)).isTrue();
        }
        for (int i = 0; i <= OpenConnections.MAX; i++) {
            open(1_000 + i, i % 256);
        }
        assertThat(closed).containsExactly(1_000);
        assertThat(open.identified(1_001)).isFalse();

        open.closed(0);

        assertThat(open.identified(1_001)).isTrue();
    }

    @Test
    void aFloodFromNewAddressesDisplacesNoneOfManyHandshakesFromAKnownOne() {
        open(-100, 1);
        assertThat(open.identified(-100)).isTrue();
        for (int i = 1; i <= 30; i++) {
            open(-i, 1);
        }

        for (int i = 0; i < 1_000; i++) {
            open(i, "10.0." + i / 256 + "." + i % 256);
        }

        assertThat(closed).isNotEmpty().allMatch(it -> it >= 0);
    }

    @Test
    void aConnectionCannotEscapeItsLimitsByReusingTheAddressOfAnother() {
        Runnable firstEnded = open.opened(1, InetAddress.getLoopbackAddress(), () -> closed.add(-1));
        open(1, 1);

        firstEnded.run();

        assertThat(closed).containsExactly(-1);
        assertThat(open.anonymousBytes()).isEqualTo(OpenConnections.CONNECTION_BYTES);
    }

    @Test
    void closesAConnectionThatHoldsTooMuch() {
        open(1, 1);
        open.charge(1, OpenConnections.MAX_BYTES_EACH - OpenConnections.CONNECTION_BYTES);
        assertThat(closed).isEmpty();

        open.charge(1, 1);

        assertThat(closed).containsExactly(1);
        assertThat(open.anonymousBytes()).isZero();
    }

    @Test
    void heavyConnectionsStayWithinTheBudgetAndDisplaceNoHandshakeOfTheirAddress() {
        open(-1, 1);
        for (int i = 0; i < 1_000; i++) {
            open(i, 1);
            open.charge(i, HEAVY);
            assertThat(open.anonymousBytes())
                    .isLessThanOrEqualTo((long) OpenConnections.MAX * OpenConnections.CONNECTION_BYTES);
        }

        assertThat(closed).startsWith(0, 1, 2).doesNotContain(-1, 999);
    }

    @Test
    void silentConnectionsDoNotDisplaceAClientThatStartsWithManyRequests() {
        open(-1, 1);
        open.charge(-1, HEAVY);
        for (int i = 0; i < 1_000; i++) {
            open(i, "10.0." + i / 256 + "." + i % 256);
        }

        assertThat(closed).startsWith(0, 1, 2).doesNotContain(-1);
    }

    @Test
    void releasesTheChargeOnlyWhenTheLastRequestWasAnswered() {
        open(1, 1);
        open.requestBegan(1);
        open.requestBegan(1);
        open.charge(1, HEAVY);

        open.discarded(1, HEAVY);
        open.requestEnded(1, true);
        open.requestEnded(1, false);
        assertThat(open.anonymousBytes()).isGreaterThan(HEAVY);

        open.requestBegan(1);
        open.requestEnded(1, true);
        assertThat(open.anonymousBytes()).isEqualTo(OpenConnections.CONNECTION_BYTES);
    }

    @Test
    void onlyConnectionsWithoutACredentialHaveADeadlineAndACharge() {
        open = new OpenConnections(OpenConnections.MAX, OpenConnections.MAX, 1, Duration.ofMillis(50));
        // No deadline can pass while the lock is held.
        synchronized (open) {
            for (int i = 1; i <= 3; i++) {
                open(i, 1);
            }
            assertThat(List.of(open.identified(1), open.identified(2))).containsExactly(true, false);
            open.charge(1, 8 * HEAVY);
            open.charge(2, 8 * HEAVY);
        }

        await().until(() -> closed.contains(3));

        assertThat(closed).containsExactly(3);
    }
}
