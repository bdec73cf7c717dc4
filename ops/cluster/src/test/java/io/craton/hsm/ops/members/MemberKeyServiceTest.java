package io.craton.hsm.ops.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.NodeCredential;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.raft.RaftPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberKeyServiceTest {
    @TempDir
    private Path directory;

    @Test
    void newNodeMustAcceptConnectionsOnItsRaftPort() throws IOException {
        try (Socket stopped = new Socket()) {
            stopped.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            RaftPeer peer = new RaftPeer("n2", "127.0.0.1", stopped.getLocalPort(), 1);

            assertThatIOException()
                    .isThrownBy(() -> MemberKeyService.probe(
                            peer,
                            TestAuthority.tls(
                                    TestAuthority.create(directory, "ca").issue("n1")),
                            Duration.ofSeconds(7)))
                    .withMessageStartingWith("cannot connect to n2 at 127.0.0.1:");
        }
    }

    @Test
    void aDamagedCopyOfTheKeysDoesNotStopTheNode() throws IOException {
        MemberKeysFile copy = new MemberKeysFile(directory);
        MemberKeys keys = MemberKeys.NONE.recording("n1", new NodeCredential(Set.of("n1"), "ab".repeat(32), 1));
        copy.write(keys);
        assertThat(copy.read()).isEqualTo(keys);

        Files.writeString(directory.resolve("member-keys"), "damaged");

        assertThat(copy.read()).isEqualTo(MemberKeys.NONE);
    }

    @Test
    void givesUpOnANewNodeWithASlowHandshake() throws Exception {
        RenewableTls tls = TestAuthority.tls(SlowPeer.files());
        SlowPeer.assertGivesUp(new byte[0], peer -> {
            if (peer.stallsHandshake()) {
                assertThatIOException()
                        .isThrownBy(() -> MemberKeyService.probe(
                                new RaftPeer("n2", SlowPeer.HOST, peer.port(), 1), tls, SlowPeer.LIMIT))
                        .withMessageContaining("n2 at 127.0.0.1:");
            }
        });
    }
}
