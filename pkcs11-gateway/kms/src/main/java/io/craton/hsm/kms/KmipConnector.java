package io.craton.hsm.kms;

import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.listener.TlsConnector;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.AbstractConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;

/** The KMIP port: mutual TLS, and one message after the other. An idle connection has no thread. Thread-safe. */
final class KmipConnector extends TlsConnector {
    private static final String PROTOCOL = "kmip";

    /** Some appliances keep one connection, use it rarely, and report an outage if it is closed. */
    private static final Duration IDLE = Duration.ofHours(25);

    private final KmsHandler handler;
    private final KmsExchange.Limits limits;

    KmipConnector(
            Server server,
            KmsListener.KmipPort port,
            OpenConnections open,
            KmsHandler handler,
            KmsExchange.Limits limits) {
        super(server, port.settings(), open, IDLE, mutualTls(port.settings(), port.range(), PROTOCOL));
        this.handler = handler;
        this.limits = limits;
        addConnectionFactory(new AbstractConnectionFactory(PROTOCOL) {
            @Override
            public Connection newConnection(Connector connector, EndPoint endPoint) {
                return configure(new Messages(endPoint), connector, endPoint);
            }
        });
    }

    @Override
    protected void configure(Socket socket) {
        super.configure(socket);
        try {
            socket.setKeepAlive(true);
        } catch (SocketException _) {
            // The client is already gone.
        }
    }

    /** Jetty calls it on a virtual thread, and not again before it has asked for more. */
    private final class Messages extends AbstractConnection {
        private @Nullable KmsConnection client;

        Messages(EndPoint endPoint) {
            super(endPoint, KmipConnector.this.getExecutor());
        }

        @Override
        public void onOpen() {
            super.onOpen();
            fillInterested();
        }

        @Override
        public void onFillable() {
            boolean staysOpen = false;
            try {
                ByteBuffer header =
                        ByteBuffer.allocate(KmipExchange.HEADER_BYTES).limit(0);
                // The handshake gives no bytes.
                int count = getEndPoint().fill(header);
                staysOpen = count == 0 || (count > 0 && answer(header) && !isShutdown());
            } catch (IOException _) {
                // The client is gone, too slow, or does not speak KMIP.
            } finally {
                if (staysOpen) {
                    fillInterested();
                } else {
                    close();
                }
            }
        }

        private boolean answer(ByteBuffer header) throws IOException {
            if (client == null) {
                client = new KmsConnection(this);
            }
            try (KmipExchange exchange = new KmipExchange(getEndPoint(), header, client, limits)) {
                return exchange.answerWith(handler);
            }
        }

        /** Jetty would only shut down the output, and wait for a second timeout. */
        @Override
        public void onFillInterestedFailed(Throwable cause) {
            close();
        }
    }
}
