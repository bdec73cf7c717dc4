package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenProbeTest {
    private static final long GRACE = TokenProbe.GRACE.toNanos();

    private final TokenProbe probe = new TokenProbe();

    @Test
    void aNodeDoesNotServeBeforeEveryTokenHasAnswered() {
        probe.record(false, 0);
        assertThat(probe.isAnswering()).isFalse();

        assertThat(probe.record(true, 1)).isEqualTo(TokenProbe.INTERVAL);
        assertThat(probe.isAnswering()).isTrue();
    }

    @Test
    void aTokenThatStaysSilentEndsTheServiceUntilItAnswersAgain() {
        probe.record(true, 0);
        probe.record(false, GRACE);
        probe.record(false, 2 * GRACE - 1);
        assertThat(probe.isAnswering()).isTrue();

        probe.record(false, 2 * GRACE);
        assertThat(probe.isAnswering()).isFalse();

        probe.record(true, 3 * GRACE);
        assertThat(probe.isAnswering()).isTrue();
    }
}
