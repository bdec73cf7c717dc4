package io.craton.hsm.ops.setup.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.ops.setup.cluster.Member;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;

/** The port at which a waiting pod tells others about its {@link Volume}: the ID if it is empty, or else "used". */
final class BootstrapPort implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final String USED = "used";
    private static final int ID_LENGTH = 36;

    private final ServerSocket server;

    BootstrapPort(int port, Volume volume) throws IOException {
        byte[] answer = (volume instanceof Volume.Empty(String id) ? id : USED).getBytes(US_ASCII);
        server = new ServerSocket(port);
        Thread.ofPlatform().daemon().name("bootstrap-port").start(() -> serve(answer));
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve(byte[] answer) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                client.getOutputStream().write(answer);
            } catch (IOException _) {
                // The client asks again.
            }
        }
    }

    /** The volume of the pod of {@code member}. If its Raft port is open, its node has started. */
    static Volume ask(Member member, int port) {
        try (Deadline deadline = Deadline.after(TIMEOUT);
                Socket waiting = deadline.connect(member.host(), port)) {
            String answer = new String(waiting.getInputStream().readNBytes(ID_LENGTH), US_ASCII);
            if (answer.equals(USED)) {
                return new Volume.Used();
            }
            return answer.matches("[0-9a-f-]{" + ID_LENGTH + "}") ? new Volume.Empty(answer) : new Volume.Unknown();
        } catch (IOException _) {
            try (Socket _ = Deadline.within(TIMEOUT, it -> it.connect(member.host(), member.raftPort()))) {
                return new Volume.Used();
            } catch (IOException _) {
                return new Volume.Unknown();
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
