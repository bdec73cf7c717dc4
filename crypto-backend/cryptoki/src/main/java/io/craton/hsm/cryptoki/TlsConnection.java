package io.craton.hsm.cryptoki;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFiles;
import io.craton.hsm.core.tls.TlsMaterial;
import io.craton.hsm.core.tls.TlsUse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** Messages, each with its length, over mutual TLS 1.3. Use it from one thread at a time. */
final class TlsConnection implements AutoCloseable {
    private final Socket socket;
    private final SSLSocket tls;

    /** @param server the name that the server's certificate must have; null on the server */
    TlsConnection(Socket socket, TlsMaterial material, @Nullable String server) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
        tls = (SSLSocket) material.context().getSocketFactory().createSocket(socket, server, socket.getPort(), true);
        tls.setUseClientMode(server != null);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        parameters.setNeedClientAuth(true);
        parameters.setEndpointIdentificationAlgorithm(server == null ? null : "HTTPS");
        tls.setSSLParameters(parameters);
    }

    static RenewableTls renewable(TlsFiles files) {
        System.Logger log = System.getLogger(TlsConnection.class.getName());
        return RenewableTls.open(TlsUse.GATEWAY, files, new RenewableTls.Listener() {
            @Override
            public void renewed(TlsUse use, TlsMaterial material) {
                log.log(System.Logger.Level.INFO, "Reloaded " + files.certificate());
            }

            @Override
            public void refused(TlsUse use, String reason) {
                log.log(System.Logger.Level.WARNING, "The previous TLS files of a device stay in use: " + reason);
            }
        });
    }

    /** Closes the connection if the step takes too long. */
    <T> T within(long nanos, Deadline.Step<T> step) throws IOException {
        return Deadline.within(Duration.ofNanos(nanos), socket, step);
    }

    /** Returns the peer's certificate. */
    X509Certificate handshake() throws IOException {
        tls.startHandshake();
        return (X509Certificate) tls.getSession().getPeerCertificates()[0];
    }

    /** Returns this connection. */
    TlsConnection send(byte[] message) throws IOException {
        byte[] frame = ByteBuffer.allocate(Integer.BYTES + message.length)
                .putInt(message.length)
                .put(message)
                .array();
        try {
            tls.getOutputStream().write(frame);
            return this;
        } finally {
            MessageWriter.wipe(frame);
        }
    }

    byte[] receive() throws IOException {
        DataInputStream in = new DataInputStream(tls.getInputStream());
        byte[] message = LocalConnection.allocate(in.readInt());
        in.readFully(message);
        return message;
    }

    /** Sends no alert, because that could block. */
    @Override
    public void close() {
        Deadline.abort(socket);
    }
}
