package io.craton.hsm.ops.setup.join;

import io.craton.hsm.core.outbound.Deadline;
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
    /** The listener may wait for other joins, and makes several requests to the cluster. */
    private static final Duration REPLY_TIMEOUT = Duration.ofMinutes(3);

    private final InetSocketAddress listener;
    private final String pin;
    private final Duration connectTimeout;
    private final Duration timeout;

    public JoinClient(InetSocketAddress listener, JoinToken token) {
        this(listener, token.pin(), JoinListener.TIMEOUT, REPLY_TIMEOUT);
    }

    /**
     * @param connectTimeout for connecting with TLS
     * @param timeout for a whole request
     */
    JoinClient(InetSocketAddress listener, String pin, Duration connectTimeout, Duration timeout) {
        this.connectTimeout = connectTimeout;
        this.timeout = timeout;
        this.listener = listener;
        this.pin = pin;
    }

    /** Whether the listener of the token's cluster answers. The token is not sent. */
    public boolean isListening() {
        try (Socket socket = new Socket(Proxy.NO_PROXY);
                SSLSocket _ = connect(socket)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** @throws SetupException if the server is not the listener of the token's cluster */
    JoinReply send(JoinRequest request, PrivateKey key) throws IOException {
        try (Deadline deadline = Deadline.after(timeout);
                Socket socket = deadline.guard(new Socket(Proxy.NO_PROXY));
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
        return Deadline.within(connectTimeout, deadline -> {
            String host = listener.getHostString();
            SSLSocket secure = (SSLSocket) context.getSocketFactory()
                    .createSocket(deadline.connect(socket, host, listener.getPort()), host, listener.getPort(), true);
            secure.setEnabledProtocols(new String[] {"TLSv1.3"});
            secure.startHandshake();
            return secure;
        });
    }

    @Override
    public String toString() {
        return listener.getHostString() + ":" + listener.getPort();
    }
}
