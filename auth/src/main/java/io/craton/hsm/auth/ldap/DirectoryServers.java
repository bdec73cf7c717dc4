package io.craton.hsm.auth.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.ResultCode;
import com.unboundid.ldap.sdk.SimpleBindRequest;
import com.unboundid.ldap.sdk.StartTLSPostConnectProcessor;
import io.craton.hsm.auth.ldap.LdapSettings.Security;
import io.craton.hsm.auth.ldap.LdapSettings.Server;
import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.TrustedTls;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/**
 * The servers of a directory. Each piece of work gets a connection of its own, which uses TLS, is bound as the service
 * account, and has one deadline. If a server fails or is too slow at any point, the next one gets the work. Thread-safe.
 */
final class DirectoryServers {
    /** For everything that one connection receives. A thousand groups with long names need a quarter of it. */
    static final int MAX_RECEIVED_BYTES = 2 << 20;

    /** After this time without a failure, the first server is tried first again. */
    private static final Duration FAILOVER_TIME = Duration.ofMinutes(5);

    /** Can be repeated on another server. */
    interface Work<T> {
        T on(LDAPConnection connection) throws LDAPException;
    }

    private record Failover(int server, long sinceNanos) {}

    private final LdapSettings settings;
    private final SSLContext tls;
    private final Semaphore connections;
    private volatile Failover failover = new Failover(0, System.nanoTime());

    DirectoryServers(LdapSettings settings) {
        this.settings = settings;
        this.tls = TrustedTls.of(settings.authorities());
        this.connections = new Semaphore(settings.timing().maxConnections(), true);
    }

    /** @throws LDAPException the refusal of a server, or the failure of the last one */
    <T> T call(Work<T> work) throws LDAPException {
        acquire();
        try {
            Failover last = failover;
            int first = System.nanoTime() - last.sinceNanos() < FAILOVER_TIME.toNanos() ? last.server() : 0;
            int count = settings.servers().size();
            for (int tried = 1; ; tried++) {
                try {
                    return on(settings.servers().get((first + tried - 1) % count), work);
                } catch (LDAPException e) {
                    if (e.getResultCode().isConnectionUsable()) {
                        throw e;
                    }
                    failover = new Failover((first + tried) % count, System.nanoTime());
                    if (tried == count) {
                        throw e;
                    }
                }
            }
        } finally {
            connections.release();
        }
    }

    private void acquire() throws LDAPException {
        try {
            if (!connections.tryAcquire(settings.timing().answer().toNanos(), TimeUnit.NANOSECONDS)) {
                throw new LDAPException(ResultCode.BUSY, "all connections to the directory are in use");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LDAPException(ResultCode.LOCAL_ERROR, "interrupted", e);
        }
    }

    private <T> T on(Server server, Work<T> work) throws LDAPException {
        String address = server.host() + ":" + server.port();
        Deadline deadline = Deadline.after(settings.timing().answer());
        try (deadline;
                Socket socket = deadline.connect(new LimitedSocket(), server.host(), server.port());
                LDAPConnection connection = new LDAPConnection(new Connected(layered(socket, server)), options())) {
            signIn(connection, socket, server);
            return work.on(connection);
        } catch (IOException e) {
            throw new LDAPException(ResultCode.CONNECT_ERROR, address + ": " + e, e);
        } catch (LDAPException e) {
            throw deadline.hasPassed()
                    ? new LDAPException(
                            ResultCode.TIMEOUT,
                            address + ": no answer within "
                                    + settings.timing().answer().toMillis() + " ms",
                            e)
                    : e;
        }
    }

    private Socket layered(Socket socket, Server server) throws IOException {
        return settings.security() == Security.LDAPS
                ? tls.getSocketFactory().createSocket(socket, server.host(), server.port(), true)
                : socket;
    }

    /** Whatever goes wrong here is a failure of this server, and says nothing about the user. */
    private void signIn(LDAPConnection connection, Socket socket, Server server) throws LDAPException {
        try {
            connection.connect(server.host(), socket.getInetAddress(), server.port(), 0);
            if (settings.security() == Security.START_TLS) {
                new StartTLSPostConnectProcessor(tls).processPreAuthenticatedConnection(connection);
            }
            bindAsService(connection);
        } catch (LDAPException e) {
            String problem = e.getResultCode().equals(ResultCode.INVALID_CREDENTIALS)
                    ? "the service account's DN or password was refused: "
                    : "";
            throw new LDAPException(
                    ResultCode.CONNECT_ERROR, server.host() + ":" + server.port() + ": " + problem + firstCause(e), e);
        }
    }

    /** The SDK wraps it in several messages, which together are too long to show. */
    private static String firstCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? Objects.requireNonNullElse(failure.getMessage(), failure.toString()) : firstCause(cause);
    }

    void bindAsService(LDAPConnection connection) throws LDAPException {
        byte[] password = settings.account().password().withBytes(byte[]::clone);
        try {
            connection.bind(new SimpleBindRequest(settings.account().dn(), password));
        } finally {
            Arrays.fill(password, (byte) 0);
        }
    }

    private static LDAPConnectionOptions options() {
        LDAPConnectionOptions options = new LDAPConnectionOptions();
        options.setMaxMessageSize(MAX_RECEIVED_BYTES);
        options.setFollowReferrals(false);
        options.setBindWithDNRequiresPassword(true);
        options.setUseSynchronousMode(true);
        options.setSSLSocketVerifier(new ServerNameVerifier());
        return options;
    }

    /** The SDK limits the size of a message, but not their number. */
    private static final class LimitedSocket extends Socket {
        private final AtomicLong received = new AtomicLong();

        LimitedSocket() {
            super(Proxy.NO_PROXY);
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read() throws IOException {
                    count(1);
                    return in.read();
                }

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    int read = in.read(buffer, offset, length);
                    count(Math.max(read, 0));
                    return read;
                }
            };
        }

        private void count(int bytes) throws IOException {
            if (received.addAndGet(bytes) > MAX_RECEIVED_BYTES) {
                close();
                throw new IOException("the server sent more than " + MAX_RECEIVED_BYTES + " bytes");
            }
        }
    }

    /** Hands the SDK a socket that is connected already. */
    private static final class Connected extends SocketFactory {
        private final Socket socket;

        Connected(Socket socket) {
            this.socket = socket;
        }

        @Override
        public Socket createSocket(String host, int port) {
            return socket;
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
            return socket;
        }
    }
}
