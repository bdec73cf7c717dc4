package io.craton.hsm.ops.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.raft.RaftPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class MembershipServiceTest {
    @Test
    void newNodeMustAcceptConnectionsOnItsRaftPort() throws IOException {
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (ServerSocket running = new ServerSocket(0, 1, loopback);
                Socket stopped = new Socket()) {
            stopped.bind(new InetSocketAddress(loopback, 0));

            assertThat(MembershipService.unreachable(new RaftPeer("n2", "127.0.0.1", running.getLocalPort(), 1)))
                    .isEmpty();
            assertThat(MembershipService.unreachable(new RaftPeer("n2", "127.0.0.1", stopped.getLocalPort(), 1)))
                    .hasValueSatisfying(reason -> assertThat(reason).startsWith("cannot connect to n2 at 127.0.0.1:"));
        }
    }
}
