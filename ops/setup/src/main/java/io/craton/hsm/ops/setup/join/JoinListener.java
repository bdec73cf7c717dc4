package io.craton.hsm.ops.setup.join;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.slf4j.LoggerFactory;

/** The TLS port at which machines join. It limits connections and their time, and passes on requests. Thread-safe. */
final class JoinListener implements AutoCloseable {
    /** For the handshake together with the request, and again for the reply. */
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    static final int MAX_CONNECTIONS = OpenConnections.MAX;

    private static final Duration ACCEPT_RETRY = Duration.ofMillis(100);

    private final ServerSocket server;
    private final Supplier<SSLContext> context;
    private final BiFunction<JoinRequest, InetAddress, JoinReply> service;
    private final Duration timeout;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread acceptor;

    /** A machine shows its join token only with its request, so every connection can be displaced. */
    private final RefusedHandshakes refusedHandshakes =
            new RefusedHandshakes(LoggerFactory.getLogger(JoinListener.class)::warn);

    private final OpenConnections open = OpenConnections.of(MAX_CONNECTIONS, 0);

    JoinListener(
            InetSocketAddress address,
            Supplier<SSLContext> context,
            BiFunction<JoinRequest, InetAddress, JoinReply> service,
            Duration timeout) {
        try {
            this.server = new ServerSocket(address.getPort(), MAX_CONNECTIONS, address.getAddress());
        } catch (IOException e) {
            throw new SetupException("cannot listen on port " + address.getPort() + ": " + e.getMessage(), e);
        }
        this.context = context;
        this.service = service;
        this.timeout = timeout;
        this.acceptor = Thread.ofPlatform().daemon().name("craton-join").start(this::accept);
    }

    int port() {
        return server.getLocalPort();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                open.opened(socket, socket.getInetAddress(), () -> Deadline.abort(socket));
                threads.execute(() -> serve(socket));
            } catch (IOException e) {
                LockSupport.parkNanos(ACCEPT_RETRY.toNanos());
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            SSLSocket secure = (SSLSocket) context.get().getSocketFactory().createSocket(socket, null, true);
            secure.setEnabledProtocols(new String[] {"TLSv1.3"});
            JoinReply reply = answer(socket, secure);
            try (Deadline deadline = Deadline.after(timeout);
                    secure) {
                var _ = deadline.guard(socket);
                new JoinCodec(secure).write(reply);
            }
        } catch (IOException e) {
            // Only refused handshakes are logged. A joining machine reports other failures itself.
        } finally {
            open.closed(socket);
        }
    }

    private JoinReply answer(Socket socket, SSLSocket secure) throws IOException {
        JoinRequest request;
        try (Deadline deadline = Deadline.after(timeout)) {
            var _ = deadline.guard(socket);
            refusedHandshakes.handshake(secure);
            request = new JoinCodec(secure).readRequest();
        } catch (ProtocolException e) {
            return new JoinReply.Refused(String.valueOf(e.getMessage()));
        }
        // The service may take longer than the deadline of a connection. The reply has its own.
        var _ = open.identified(socket);
        return service.apply(request, socket.getInetAddress());
    }

    /** Frees the port. Requests that have arrived are still answered. */
    void stopAccepting() {
        Deadline.abort(server);
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for the open connections, all of which have deadlines. */
    @Override
    public void close() {
        stopAccepting();
        threads.close();
    }
}
