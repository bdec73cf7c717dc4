package io.craton.hsm.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommitSignalTest {
    @Test
    void keepsASignalThatComesBeforeTheWait() throws InterruptedException {
        CommitSignal signal = new CommitSignal("test");
        signal.signal();

        assertThat(signal.await(1, TimeUnit.MILLISECONDS)).isTrue();
    }
}
