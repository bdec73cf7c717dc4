package io.craton.hsm.ops.setup.kubernetes;

import io.craton.hsm.ops.setup.cluster.Member;
import io.craton.hsm.ops.setup.kubernetes.Bootstrap.State;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Supplier;

/** The port at which a waiting pod tells the others its {@link State}: one byte for each connection. */
final class BootstrapPort implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 3000;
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
        try (Socket waiting = connect(member.host(), port)) {
            return switch (waiting.getInputStream().read()) {
                case EMPTY -> State.EMPTY;
                case MARKED -> State.MARKED;
                default -> State.UNKNOWN;
            };
        } catch (IOException _) {
            try (Socket _ = connect(member.host(), member.raftPort())) {
                return State.STARTED;
            } catch (IOException _) {
                return State.UNKNOWN;
            }
        }
    }

    private static Socket connect(String host, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
