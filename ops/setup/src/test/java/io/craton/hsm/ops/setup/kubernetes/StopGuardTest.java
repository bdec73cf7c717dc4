package io.craton.hsm.ops.setup.kubernetes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.outbound.SlowPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class StopGuardTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final AtomicInteger rounds = new AtomicInteger();

    @Test
    void waitsUntilTheOtherNodesHaveCaughtUp() throws InterruptedException {
        StopGuard guard = guard(check -> check.equals("quorum") || rounds.incrementAndGet() == 20);

        assertThat(guard.await(LONG)).isEqualTo("The cluster can do without this node.");
        assertThat(rounds).hasValue(20);
    }

    @Test
    void keepsWaitingThroughElections() throws InterruptedException {
        StopGuard guard = guard(check -> check.equals("quorum")
                ? rounds.get() % StopGuard.FAILURES_IN_A_ROW == 0
                : rounds.incrementAndGet() == 20);

        assertThat(guard.await(LONG)).isEqualTo("The cluster can do without this node.");
    }

    @Test
    void doesNotHoldBackANodeWithoutAMajority() throws InterruptedException {
        assertThat(guard(_ -> false).await(LONG)).isEqualTo("This node has no majority.");
    }

    @Test
    void doesNotHoldBackANodeThatDoesNotAnswer() throws InterruptedException {
        StopGuard guard = guard(_ -> {
            rounds.incrementAndGet();
            throw new IOException("refused");
        });

        assertThat(guard.await(LONG)).isEqualTo("This node does not answer: refused");
        assertThat(rounds).hasValue(StopGuard.FAILURES_IN_A_ROW);
    }

    @Test
    void failsAfterTheTimeout() {
        assertThatThrownBy(() -> guard("quorum"::equals).await(Duration.ZERO))
                .hasMessageContaining("the cluster still needs this node");
    }

    private static StopGuard guard(StopGuard.Health health) {
        return new StopGuard(health, Duration.ZERO);
    }

    @Test
    void givesUpOnASlowHealthCheck() throws Exception {
        SlowPeer.assertGivesUp(SlowPeer.HTTP, peer -> {
            StopGuard.Health health =
                    StopGuard.https(peer.url(), requireNonNull(SlowPeer.files().authorities()), SlowPeer.LIMIT);

            assertThatThrownBy(() -> health.passes("quorum")).hasMessageContaining("no answer within 300 ms");
        });
    }
}
