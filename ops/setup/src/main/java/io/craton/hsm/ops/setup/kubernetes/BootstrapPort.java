package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.kubernetes.Bootstrap.State;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.function.Supplier;

/** The port at which a waiting pod tells the others its {@link State}: one byte for each connection. */
final class BootstrapPort implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final int EMPTY = 'E';
    private static final int MARKED = 'M';

    private final ServerSocket server;

    BootstrapPort(int port, Supplier<State> state) throws IOException {
        server = new ServerSocket(port);
        Thread.ofPlatform().daemon().name("bootstrap-port").start(() -> serve(state));
    }

    int port() {
        return server.getLocalPort();
    }

    private void serve(Supplier<State> state) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                switch (state.get()) {
                    case EMPTY -> client.getOutputStream().write(EMPTY);
                    case MARKED -> client.getOutputStream().write(MARKED);
                    case STARTED, UNKNOWN -> {}
                }
            } catch (IOException _) {
                // The client asks again.
            }
        }
    }

    /** The state of the pod of {@code member}. Its node has started if its Raft port is open. */
    static State ask(Member member, int port) {
        try (Deadline deadline = Deadline.after(TIMEOUT);
                Socket waiting = deadline.connect(member.host(), port)) {
            return switch (waiting.getInputStream().read()) {
                case EMPTY -> State.EMPTY;
                case MARKED -> State.MARKED;
                default -> State.UNKNOWN;
            };
        } catch (IOException _) {
            try (Socket _ = Deadline.within(TIMEOUT, it -> it.connect(member.host(), member.raftPort()))) {
                return State.STARTED;
            } catch (IOException _) {
                return State.UNKNOWN;
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
