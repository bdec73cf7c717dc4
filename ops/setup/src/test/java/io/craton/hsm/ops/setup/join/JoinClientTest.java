package io.craton.hsm.ops.setup.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.outbound.SlowPeer;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class JoinClientTest {
    @Test
    void givesUpOnASlowListener() throws Exception {
        SlowPeer.assertGivesUp(
                new byte[0],
                peer -> assertThat(new JoinClient(
                                        new InetSocketAddress(SlowPeer.HOST, peer.port()),
                                        "unknown",
                                        SlowPeer.LIMIT,
                                        SlowPeer.LIMIT)
                                .isListening())
                        .isFalse());
    }
}
