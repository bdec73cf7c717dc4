package io.craton.hsm.ops.jmx;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.SilentConnections;
import io.craton.hsm.core.tls.TestAuthority;
import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerSocketsTest {
    private final List<Socket> accepted = new CopyOnWriteArrayList<>();

    @Test
    void silentConnectionsMakeRoomForNewOnes(@TempDir Path folder) throws IOException {
        PeerSockets sockets = new PeerSockets(
                InetAddress.getLoopbackAddress(),
                TestAuthority.tls(TestAuthority.create(folder, "ca").issue("n1")),
                false);
        try (ServerSocket listener = sockets.createServerSocket(0)) {
            Thread.ofPlatform().daemon().start(() -> acceptAll(listener));
            try (SilentConnections silent = SilentConnections.to(sockets.port())) {
                assertThat(silent.isNewestOpen()).isTrue();
                assertThat(accepted).hasSizeGreaterThan(PeerSockets.MAX_CONNECTIONS);
            }
        }
    }

    @Test
    void aClosedFactoryReleasesTheNode(@TempDir Path folder) {
        RenewableTls tls = TestAuthority.tls(TestAuthority.create(folder, "ca").issue("n1"));
        PeerSockets sockets = new PeerSockets(InetAddress.getLoopbackAddress(), tls, false);
        WeakReference<RenewableTls> held = new WeakReference<>(tls);
        tls = null;

        sockets.close();

        Awaitility.await().until(() -> {
            System.gc();
            return held.refersTo(null);
        });
        Reference.reachabilityFence(sockets);
    }

    private void acceptAll(ServerSocket listener) {
        try {
            while (true) {
                accepted.add(listener.accept());
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }
}
