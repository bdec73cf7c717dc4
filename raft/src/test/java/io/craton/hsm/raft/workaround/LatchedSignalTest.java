package io.craton.hsm.raft.workaround;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LatchedSignalTest {
    @Test
    void keepsASignalThatComesBeforeTheWait() throws InterruptedException {
        LatchedSignal signal = new LatchedSignal("test", Duration.ZERO);
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(signal.await(0, TimeUnit.MILLISECONDS)).isFalse();
    }
}
