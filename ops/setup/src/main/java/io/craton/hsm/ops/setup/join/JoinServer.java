package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.cluster.Cluster;
import io.craton.hsm.ops.setup.cluster.Installation;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Answers joining machines for as long as a token is open. */
public final class JoinServer implements AutoCloseable {
    public static final int PORT = 7109;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final Installation installation;
    private final InstantSource clock;
    private final JoinListener listener;
    private volatile ListenerCertificate certificate;

    /** @param log receives one line for each event */
    public JoinServer(
            Installation installation,
            InetSocketAddress address,
            RunningCluster api,
            InstantSource clock,
            Consumer<String> log) {
        JoinService.requireClusterKey(installation);
        this.installation = installation;
        this.clock = clock;
        this.certificate = ListenerCertificate.issue(installation);
        this.listener = new JoinListener(
                address,
                () -> certificate.context(),
                new JoinService(installation, api, clock, log)::handle,
                JoinListener.TIMEOUT);
    }

    public int port() {
        return listener.port();
    }

    /** Returns when no token is open any more. The port is then closed. */
    public void run() throws InterruptedException {
        while (!stopIfIdle()) {
            if (!certificate.isCurrent(installation)) {
                certificate = ListenerCertificate.issue(installation);
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /** Closes the port under the lock, so that whoever creates the next token sees that a new listener is needed. */
    private boolean stopIfIdle() {
        if (hasOpenToken()) {
            return false;
        }
        try (Cluster _ = Cluster.open(installation)) {
            if (hasOpenToken()) {
                return false;
            }
            listener.stopAccepting();
            return true;
        }
    }

    private boolean hasOpenToken() {
        return new TokenStore(installation).all().stream().anyMatch(token -> token.openAt(clock.instant()));
    }

    @Override
    public void close() {
        listener.close();
    }
}
