package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgressTest {
    private final Progress progress = new Progress();

    @Test
    void stepsBeforeTheHandshakeIsDoneDoNotProlongIt() {
        assertThat(progress.stalledNanos(0)).isZero();
        progress.enter(Progress.Phase.READING);
        progress.enter(Progress.Phase.WRITING);

        assertThat(progress.phase()).isEqualTo(Progress.Phase.HANDSHAKE);
        assertThat(progress.stalledNanos(100)).isEqualTo(100);
    }

    @Test
    void detectsNoProgressWhenAPhaseRepeats() {
        progress.handshakeDone();
        progress.enter(Progress.Phase.READING);
        assertThat(progress.stalledNanos(0)).isZero();
        progress.enter(Progress.Phase.READING);

        assertThat(progress.stalledNanos(70)).isEqualTo(70);
    }

    @Test
    void theSamePhaseOfAnotherRequestIsAnotherStep() {
        progress.handshakeDone();
        progress.enter(Progress.Phase.WORKING);
        assertThat(progress.stalledNanos(0)).isZero();
        progress.enter(Progress.Phase.IDLE);
        progress.enter(Progress.Phase.WORKING);

        assertThat(progress.stalledNanos(70)).isZero();
        assertThat(progress.stalledNanos(90)).isEqualTo(20);
    }
}
