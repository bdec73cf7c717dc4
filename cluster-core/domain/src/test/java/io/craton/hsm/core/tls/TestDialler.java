package io.craton.hsm.core.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Connects to a port and reports whether the server accepts the TLS client. */
public final class TestDialler {
    private static final int PATIENCE_MILLIS = 3_000;
    private static final String HOST = "127.0.0.1";

    private TestDialler() {}

    /**
     * The server checks the client's certificate after the client has finished the handshake (RFC 8446, section 4.6.2),
     * so only the next read shows the result.
     */
    public static boolean isLetIn(SSLContext client, int port) {
        try (Socket plain = new Socket(HOST, port)) {
            return isLetIn(client, plain);
        } catch (IOException e) {
            throw new UncheckedIOException("nobody listens on " + port, e);
        }
    }

    private static boolean isLetIn(SSLContext client, Socket plain) throws IOException {
        try (SSLSocket socket =
                (SSLSocket) client.getSocketFactory().createSocket(plain, HOST, plain.getPort(), true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.startHandshake();
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException e) {
            return true;
        } catch (SSLException | SocketException e) {
            // Refused with an alert, or disconnected.
            return false;
        }
    }
}
