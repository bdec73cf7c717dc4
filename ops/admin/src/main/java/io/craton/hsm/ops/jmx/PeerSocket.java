package io.craton.hsm.ops.jmx;

import io.craton.hsm.core.tls.RefusedHandshakes;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** A TLS connection that sets the {@link Peer} of the thread that reads from it. */
final class PeerSocket extends Socket {
    private static final RefusedHandshakes REFUSED =
            new RefusedHandshakes(LoggerFactory.getLogger(PeerSocket.class)::warn);

    /** Twice the size limit of the arguments. */
    static final int MAX_CALL_BYTES = 128 * 1024;

    private static final int MAX_SILENCE_MILLIS = 60_000;

    /** Before each response to a client that has shown no credential. Its calls can leave small leases behind. */
    private static final Duration STRANGER_PAUSE = Duration.ofMillis(50);

    private final SSLSocket tls;
    private final Runnable identified;
    private final Runnable closed;

    /** Bytes read since the last response. Used only by the connection's thread. */
    private int callBytes;

    /** Used only by the connection's thread. */
    private boolean isIdentified;

    /** Null until the handshake. Used only by the connection's thread. */
    private @Nullable Peer peer;

    /**
     * @param identified runs when the client has shown a certificate or a sign-in
     * @param closed runs on every call of {@link #close}
     */
    PeerSocket(SSLSocket tls, Runnable identified, Runnable closed) {
        this.identified = identified;
        this.tls = tls;
        this.closed = closed;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(tls.getInputStream()) {
            @Override
            public int read() throws IOException {
                identify();
                return counted(super.read(), 1);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                identify();
                int read = super.read(bytes, offset, length);
                return counted(read, read);
            }
        };
    }

    /** The first call completes the handshake. */
    private void identify() throws IOException {
        Peer known = peer;
        if (known == null) {
            REFUSED.handshake(tls);
            known = new Peer(chain(), tls.getInetAddress(), this::markIdentified);
            peer = known;
            if (!known.chain().isEmpty()) {
                markIdentified();
            }
        }
        Peer.serve(known);
    }

    private void markIdentified() {
        isIdentified = true;
        identified.run();
    }

    private List<X509Certificate> chain() {
        try {
            return Stream.of(tls.getSession().getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            // No client certificate. The handshake allows this if passwords are enabled.
            return List.of();
        }
    }

    /** Limits the size of a call, even before sign-in. RMI's deserialization filter does not apply to strings. */
    private int counted(int read, int bytes) throws IOException {
        callBytes += read < 0 ? 0 : bytes;
        if (callBytes > MAX_CALL_BYTES) {
            throw new IOException("the JMX call exceeds " + MAX_CALL_BYTES + " bytes");
        }
        return read;
    }

    /** Writing a response resets the size limit for the next call. */
    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(tls.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (!isIdentified) {
                    LockSupport.parkNanos(STRANGER_PAUSE.toNanos());
                }
                callBytes = 0;
                out.write(bytes, offset, length);
            }
        };
    }

    /** Reports a documentation address (RFC 5737), because the RMI registry lets local clients change its bindings. */
    @Override
    public InetAddress getInetAddress() {
        try {
            return InetAddress.getByAddress(new byte[] {(byte) 192, 0, 2, 1});
        } catch (UnknownHostException e) {
            throw new IllegalStateException("invalid IPv4 address", e);
        }
    }

    @Override
    public InetAddress getLocalAddress() {
        return tls.getLocalAddress();
    }

    @Override
    public int getPort() {
        return tls.getPort();
    }

    @Override
    public int getLocalPort() {
        return tls.getLocalPort();
    }

    @Override
    public void setTcpNoDelay(boolean on) throws SocketException {
        tls.setTcpNoDelay(on);
    }

    @Override
    public void setKeepAlive(boolean on) throws SocketException {
        tls.setKeepAlive(on);
    }

    /** Caps RMI's idle timeout of two hours. RMI clients close idle connections after 15 seconds anyway. */
    @Override
    public synchronized void setSoTimeout(int millis) throws SocketException {
        tls.setSoTimeout(millis == 0 ? MAX_SILENCE_MILLIS : Math.min(millis, MAX_SILENCE_MILLIS));
    }

    @Override
    public synchronized int getSoTimeout() throws SocketException {
        return tls.getSoTimeout();
    }

    @Override
    public boolean isConnected() {
        return tls.isConnected();
    }

    @Override
    public boolean isClosed() {
        return tls.isClosed();
    }

    @Override
    public void close() throws IOException {
        closed.run();
        tls.close();
    }

    @Override
    public String toString() {
        return "JMX connection from " + tls.getRemoteSocketAddress();
    }
}
