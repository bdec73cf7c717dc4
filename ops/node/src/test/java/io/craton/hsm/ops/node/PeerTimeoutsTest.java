package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

class PeerTimeoutsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void probesBothEndsOfConnectionsBetweenNodesAndNoOthers() throws IOException {
        try (ServerSocket node = new ServerSocket(0, 1, LOOPBACK);
                ServerSocket gateway = new ServerSocket(0, 1, LOOPBACK);
                Socket outgoing = new Socket(LOOPBACK, node.getLocalPort());
                Socket incoming = node.accept();
                Socket application = new Socket(LOOPBACK, gateway.getLocalPort())) {
            PeerTimeouts.apply(Set.of(node.getLocalPort()));

            for (Socket socket : List.of(outgoing, incoming)) {
                assertThat(socket.getKeepAlive()).isTrue();
                assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE))
                        .isLessThan(PeerTimeouts.SILENCE_SECONDS);
            }
            assertThat(application.getKeepAlive()).isFalse();
        }
    }
}
