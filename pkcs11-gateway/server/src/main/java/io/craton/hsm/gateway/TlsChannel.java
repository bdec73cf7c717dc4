package io.craton.hsm.gateway;

import io.craton.hsm.core.tls.OpenConnections;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/**
 * Server-side TLS 1.3 over a blocking socket, requiring a client certificate. The handshake runs during the first read.
 * The buffer passed to a read must have room for a whole record (16 KiB). Plaintext remains only in the caller's
 * buffers: data decrypted in place is wiped. Closing sends no close_notify, because frames carry their own length. Only
 * {@link #close} and {@link #address} are thread-safe.
 */
final class TlsChannel implements ByteChannel {
    private static final String VERSION = "TLSv1.3";

    /** How much input is drained from a rejected peer so that it can receive the alert. */
    private static final int DRAIN_BYTES = 64 * 1024;

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** The engine rejects packets larger than this. */
    private static final byte[] ZEROS = new byte[64 * 1024];

    private final OpenConnections open;
    private final SocketChannel socket;
    private final String address;
    private final SSLEngine engine;

    /** Holds the bytes received and not yet decrypted between position and limit. */
    private ByteBuffer incoming;

    private ByteBuffer outgoing;
    private boolean handshakeDone;

    /** @param open must know the connection by its socket before the first read */
    TlsChannel(SocketChannel socket, SSLContext context, OpenConnections open) throws IOException {
        this.open = open;
        this.socket = socket;
        this.address =
                ((InetSocketAddress) socket.getRemoteAddress()).getAddress().getHostAddress();
        this.engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setProtocols(new String[] {VERSION});
        parameters.setNeedClientAuth(true);
        engine.setSSLParameters(parameters);
        int packet = engine.getSession().getPacketBufferSize();
        // On the heap until the peer is known. Closed connections would keep direct memory until the next collection.
        this.incoming = ByteBuffer.allocate(packet).limit(0);
        this.outgoing = ByteBuffer.allocate(packet);
    }

    SocketChannel socket() {
        return socket;
    }

    String address() {
        return address;
    }

    /** The peer's verified certificate. */
    X509Certificate peerCertificate() throws IOException {
        return (X509Certificate) engine.getSession().getPeerCertificates()[0];
    }

    @Override
    public int read(ByteBuffer plain) throws IOException {
        if (!handshakeDone) {
            if (!receive()) {
                return -1;
            }
            handshake();
        }
        while (true) {
            SSLEngineResult result = decrypt(plain);
            runPendingSteps();
            if (result.bytesProduced() > 0) {
                return result.bytesProduced();
            }
            switch (result.getStatus()) {
                case OK -> {}
                case CLOSED -> {
                    return -1;
                }
                case BUFFER_UNDERFLOW -> {
                    if (!receive()) {
                        return -1;
                    }
                }
                case BUFFER_OVERFLOW -> throw new IllegalArgumentException("no room for a record");
            }
        }
    }

    private void handshake() throws IOException {
        try {
            engine.beginHandshake();
            runPendingSteps();
            while (engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
                boolean isShort = decrypt(NOTHING).getStatus() == Status.BUFFER_UNDERFLOW;
                if (isShort && !receive()) {
                    throw new EOFException("closed during the TLS handshake");
                }
                runPendingSteps();
            }
            incoming =
                    ByteBuffer.allocateDirect(incoming.capacity()).put(incoming).flip();
            outgoing = ByteBuffer.allocateDirect(outgoing.capacity());
            handshakeDone = true;
        } catch (SSLException e) {
            sendAlert(e);
            throw e;
        }
    }

    /** Runs the engine's delegated tasks and sends its pending handshake messages. */
    private void runPendingSteps() throws IOException {
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> open.continueHandshake(socket, engine);
                case NEED_WRAP -> {
                    if (encrypt(NOTHING).getStatus() == Status.CLOSED) {
                        return;
                    }
                }
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN, FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    /**
     * Sends the alert and waits for the peer to close. Closing with unread input would reset the connection and lose
     * the alert.
     */
    private void sendAlert(SSLException failure) {
        try {
            var _ = encrypt(NOTHING);
            socket.shutdownOutput();
            int left = DRAIN_BYTES;
            for (int n = 0; n >= 0 && left > 0; left -= n) {
                n = socket.read(incoming.clear());
            }
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private SSLEngineResult decrypt(ByteBuffer plain) throws SSLException {
        int from = incoming.position();
        SSLEngineResult result = engine.unwrap(incoming, plain);
        incoming.put(from, ZEROS, 0, incoming.position() - from);
        return result;
    }

    /** Encrypts one record at most, and sends it. */
    private SSLEngineResult encrypt(ByteBuffer plain) throws IOException {
        SSLEngineResult result = engine.wrap(plain, outgoing.clear());
        outgoing.flip();
        while (outgoing.hasRemaining()) {
            socket.write(outgoing);
        }
        return result;
    }

    /** One blocking read; false at the end of the stream. */
    private boolean receive() throws IOException {
        incoming.compact();
        try {
            return socket.read(incoming) >= 0;
        } finally {
            incoming.flip();
        }
    }

    @Override
    public int write(ByteBuffer plain) throws IOException {
        int bytes = plain.remaining();
        while (plain.hasRemaining()) {
            if (encrypt(plain).getStatus() == Status.CLOSED) {
                throw new ClosedChannelException();
            }
        }
        return bytes;
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
