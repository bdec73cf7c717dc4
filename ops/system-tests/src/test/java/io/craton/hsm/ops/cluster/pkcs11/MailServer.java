package io.craton.hsm.ops.cluster.pkcs11;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/** Accepts connections and closes them, which is enough to test the TLS handshake of a proxy in front of it. */
final class MailServer implements AutoCloseable {
    private final ServerSocket listener;

    MailServer() throws IOException {
        listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().name("mail-server").start(this::serve);
    }

    int port() {
        return listener.getLocalPort();
    }

    private void serve() {
        while (!listener.isClosed()) {
            try {
                listener.accept().close();
            } catch (IOException e) {
                // We closed the server, or the peer closed a connection.
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
