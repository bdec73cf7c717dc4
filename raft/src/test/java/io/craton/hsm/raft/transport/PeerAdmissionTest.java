package io.craton.hsm.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.thirdparty.io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class PeerAdmissionTest {
    @Test
    void acceptsTheNextConnectionOnlyAfterAnEventLoopHasTakenOverThePreviousOne() {
        EmbeddedChannel listener = new EmbeddedChannel(new PeerAdmission.AcceptThrottle());
        EmbeddedChannel accepted = new EmbeddedChannel();

        listener.writeInbound(accepted);
        assertThat(listener.config().isAutoRead()).isFalse();

        accepted.runPendingTasks();
        listener.runPendingTasks();
        assertThat(listener.config().isAutoRead()).isTrue();
    }
}
