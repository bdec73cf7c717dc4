package io.craton.hsm.ops.conversion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.codec.Checksummed;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TestAuthority;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.raft.RaftPeer;
import io.craton.hsm.raft.RaftSettings;
import io.craton.hsm.raft.replica.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node n1 starts for the first time. Each of its peers is a port that makes TLS handshakes. */
class OldNodesTest {
    @TempDir
    private Path home;

    private final List<ServerSocket> ports = new ArrayList<>();
    private TlsFiles files;

    @BeforeEach
    void issueACertificate() {
        files = TestAuthority.create(home, "ca").issue("n1");
    }

    @AfterEach
    void closeThePorts() throws IOException {
        for (ServerSocket port : ports) {
            port.close();
        }
    }

    @Test
    void refusesAmongOldNodesAndNamesThem() throws IOException {
        RaftSettings settings = among(running("n2", old()), running("n3", old()));

        assertThatThrownBy(() -> OldNodes.requireStopped(settings))
                .isInstanceOfSatisfying(
                        ConversionException.class,
                        refusal -> assertThat(refusal.isTemporary()).isFalse())
                .hasMessageStartingWith("n2, n3 still run");
        assertThat(settings.dataDirectory()).doesNotExist();
    }

    @Test
    void findsAnOldNodeThatIsSealed() throws IOException {
        RaftSettings settings = among(stopped("n2"), new RaftPeer("n3", "127.0.0.1", closed(), old()));

        assertThatThrownBy(() -> OldNodes.requireStopped(settings)).hasMessageStartingWith("n3 still runs");
    }

    @Test
    void goesOnWhenAllOthersAreStopped() {
        RaftSettings settings = among(stopped("n2"), stopped("n3"));

        assertThatCode(() -> OldNodes.requireStopped(settings)).doesNotThrowAnyException();
    }

    @Test
    void goesOnBesideAnOldNodeOnlyIfItCompletesAMajority() throws IOException, ConversionException {
        RaftPeer upgraded = running("n2", listening(TestAuthority.tls(files)));
        RaftPeer forgotten = running("n3", old());

        OldNodes.requireStopped(among(upgraded, forgotten));

        assertThatThrownBy(() -> OldNodes.requireStopped(among(upgraded, forgotten, stopped("n4"))))
                .hasMessageStartingWith("n3 still runs");
    }

    @Test
    void ignoresAnOldNodeOfAnotherCluster() throws IOException {
        RenewableTls stranger =
                TestAuthority.foreign(TestAuthority.create(home, "other").issue("n2"));
        RaftSettings settings = among(running("n2", listening(stranger)), stopped("n3"));

        assertThatCode(() -> OldNodes.requireStopped(settings)).doesNotThrowAnyException();
    }

    @Test
    void waitsForAPausedNodeOnlyIfItHasDataToConvert() throws IOException, ConversionException {
        ServerSocket paused = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
        ports.add(paused);
        RaftSettings settings = among(running("n2", paused.getLocalPort()), stopped("n3"));
        Duration timeout = Duration.ofMillis(200);

        OldNodes.requireStopped(settings, timeout);

        Files.write(
                Files.createDirectory(settings.dataDirectory()).resolve("identity"),
                Checksummed.wrap("format=8\n".getBytes(StandardCharsets.UTF_8)));
        assertThatThrownBy(() -> OldNodes.requireStopped(settings, timeout))
                .isInstanceOfSatisfying(
                        ConversionException.class,
                        refusal -> assertThat(refusal.isTemporary()).isTrue())
                .hasMessageEndingWith("n2");
    }

    private RaftSettings among(RaftPeer... others) {
        List<RaftPeer> peers = new ArrayList<>(List.of(others));
        peers.add(stopped("n1"));
        return new RaftSettings("test", "n1", peers, 1, home.resolve("raft"), TestAuthority.tls(files));
    }

    private static RaftPeer running(String name, int raftPort) {
        return new RaftPeer(name, "127.0.0.1", raftPort, closed());
    }

    private static RaftPeer stopped(String name) {
        return running(name, closed());
    }

    private static int closed() {
        return TestCluster.freePorts(1).getFirst();
    }

    /** Version 1.0.0 presents the chain of its file as it is. */
    private int old() throws IOException {
        return listening(TestAuthority.foreign(files));
    }

    private int listening(RenewableTls tls) throws IOException {
        ServerSocket port =
                tls.context().getServerSocketFactory().createServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
        ports.add(port);
        Thread.startVirtualThread(() -> {
            while (!port.isClosed()) {
                try (SSLSocket connection = (SSLSocket) port.accept()) {
                    connection.startHandshake();
                } catch (IOException _) {
                    // The node has refused this peer, or the test has ended.
                }
            }
        });
        return port.getLocalPort();
    }
}
