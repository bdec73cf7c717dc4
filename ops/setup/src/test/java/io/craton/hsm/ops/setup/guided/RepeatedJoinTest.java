package io.craton.hsm.ops.setup.guided;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.join.JoinFixture;
import io.craton.hsm.ops.setup.join.JoinToken;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The last step of {@code join}, on a machine whose node has received data from a leader in an earlier attempt. */
class RepeatedJoinTest {
    private static final String STATUS = """
            {"serving": %s, "state": "waiting", "groupsLed": [], "groups": [{"group": "meta", "leader": "n1", "appliedIndex": 7}]}""";

    private JoinFixture cluster;
    private JoinToken token;
    private Installation machine;
    private ServerSocketChannel status;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new JoinFixture(directory);
        token = cluster.token();
        assertThat(cluster.install("a", token, "192.0.2.12")).isEmpty();
        machine = cluster.machine("a");
        status = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(machine.statusSocket()));
        Thread.ofPlatform().daemon().start(this::answerAsTheNode);
    }

    @AfterEach
    void stop() throws IOException {
        status.close();
        cluster.close();
    }

    private void answerAsTheNode() {
        while (status.isOpen()) {
            try (SocketChannel client = status.accept()) {
                client.write(ByteBuffer.wrap(
                        STATUS.formatted(cluster.members.contains("n2")).getBytes(UTF_8)));
            } catch (IOException e) {
                // The test has ended, or fails because it gets no status.
            }
        }
    }

    /** Makes one attempt at each step. */
    private void repeatJoin() throws InterruptedException {
        JoinCommand.becomeMember(
                cluster.joiner("a", token),
                new LocalNode(machine, _ -> {}),
                machine.conf().orElseThrow().self(),
                new Retry(Duration.ZERO, _ -> {}));
    }

    @Test
    void asksAgainToBeAdded() throws InterruptedException {
        repeatJoin();

        assertThat(cluster.members).containsExactly("n1", "n2");
        assertThat(cluster.state(token)).isEqualTo("used");
    }

    @Test
    void finishesWithoutTheListenerOnceTheNodeServes() throws InterruptedException {
        cluster.close();
        assertThatThrownBy(this::repeatJoin).hasMessageContainingAll("cannot connect", "run the same command again");

        cluster.members.add("n2");
        repeatJoin();
    }
}
