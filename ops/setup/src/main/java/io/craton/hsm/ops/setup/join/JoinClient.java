package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Connects to a join listener. Every connection has a full handshake, before which nothing is sent. */
public final class JoinClient {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** The listener may wait for other joins, and makes several requests to the cluster. */
    private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(3);

    private final InetSocketAddress listener;
    private final String pin;

    public JoinClient(InetSocketAddress listener, JoinToken token) {
        this.listener = listener;
        this.pin = token.pin();
    }

    /** Whether the listener of the token's cluster answers. The token is not sent. */
    public boolean isListening() {
        try (Socket socket = new Socket(Proxy.NO_PROXY);
                Deadline _ = new Deadline(socket, JoinListener.TIMEOUT);
                SSLSocket _ = connect(socket)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** @throws SetupException if the server is not the listener of the token's cluster */
    JoinReply send(JoinRequest request, PrivateKey key) throws IOException {
        try (Socket socket = new Socket(Proxy.NO_PROXY);
                Deadline _ = new Deadline(socket, REPLY_TIMEOUT);
                SSLSocket secure = connect(socket)) {
            JoinCodec codec = new JoinCodec(secure);
            codec.write(request, key);
            return codec.readReply();
        } catch (SSLHandshakeException e) {
            if (e.getCause() instanceof PinnedTrust.UntrustedException untrusted) {
                throw new SetupException(
                        "the server at " + this + " is not trusted: " + untrusted.getMessage()
                                + "; the token was not sent",
                        e);
            }
            throw e;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot sign the request", e);
        }
    }

    SSLSocket connect(Socket socket) throws IOException {
        SSLContext context;
        try {
            context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {new PinnedTrust(pin)}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS", e);
        }
        socket.connect(listener, (int) CONNECT_TIMEOUT.toMillis());
        SSLSocket secure = (SSLSocket)
                context.getSocketFactory().createSocket(socket, listener.getHostString(), listener.getPort(), true);
        secure.setEnabledProtocols(new String[] {"TLSv1.3"});
        secure.startHandshake();
        return secure;
    }

    @Override
    public String toString() {
        return listener.getHostString() + ":" + listener.getPort();
    }
}
