package io.craton.hsm.ops.setup.guided;

import io.craton.hsm.ops.setup.cluster.Installation;
import io.craton.hsm.ops.setup.files.SetupException;
import io.craton.hsm.ops.setup.join.JoinClient;
import io.craton.hsm.ops.setup.join.JoinServer;
import io.craton.hsm.ops.setup.join.JoinToken;
import io.craton.hsm.ops.setup.join.JoinTokens;
import io.craton.hsm.ops.setup.join.LocalOperator;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/**
 * A new join token for which the listener is running.
 *
 * @param host where the listener is
 */
record Invitation(String host, JoinToken token, Duration lifetime) {
    static final int DEFAULT_MINUTES = 60;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** The first start does nothing if an earlier listener is just ending. */
    private static final int MAX_STARTS = 2;

    static JoinTokens tokens(Installation installation) {
        return new JoinTokens(installation, LocalOperator.asClusterAdmin(installation), InstantSource.system());
    }

    static InetSocketAddress listenAddress(Installation installation) {
        return Addresses.ofThisMachine().listenAddress(host(installation), JoinServer.PORT);
    }

    private static String host(Installation installation) {
        return installation
                .conf()
                .orElseThrow(() -> new SetupException("no node is configured here; run \"craton-hsm setup\" first"))
                .self()
                .host();
    }

    static Invitation open(Installation installation, Duration lifetime) throws InterruptedException {
        String host = host(installation);
        JoinToken token = tokens(installation).create(lifetime);
        InetSocketAddress address = listenAddress(installation);
        JoinClient probe = new JoinClient(
                address.getAddress().isAnyLocalAddress()
                        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), address.getPort())
                        : address,
                token);
        if (!awaitListener(installation, probe)) {
            tokens(installation).revoke(token.id());
            throw new SetupException("the join listener did not start on port " + JoinServer.PORT + "; see "
                    + (Systemd.isRunning() ? "\"journalctl -u " + Systemd.LISTENER_UNIT + "\"" : log(installation)));
        }
        return new Invitation(host, token, lifetime);
    }

    private static boolean awaitListener(Installation installation, JoinClient probe) throws InterruptedException {
        long start = System.nanoTime();
        BooleanSupplier hasEnded = () -> true;
        int starts = 0;
        while (!probe.isListening()) {
            if (System.nanoTime() - start > START_TIMEOUT.toNanos()) {
                return false;
            }
            if (hasEnded.getAsBoolean()) {
                if (starts == MAX_STARTS) {
                    return false;
                }
                starts++;
                hasEnded = startListener(installation);
            }
            Thread.sleep(Retry.LOCAL);
        }
        return true;
    }

    /** Returns the test whether it has ended. */
    private static BooleanSupplier startListener(Installation installation) {
        if (Systemd.isRunning()) {
            Systemd.run("systemctl", "start", Systemd.LISTENER_UNIT);
            return () -> Systemd.isStopped(Systemd.LISTENER_UNIT);
        }
        Path launcher = Path.of(System.getProperty("craton.installation", "/usr"), "bin/craton-hsm");
        try {
            Process process = new ProcessBuilder("setsid", launcher.toString(), "join-token", "listen")
                    .directory(new File("/"))
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(log(installation).toFile()))
                    .redirectErrorStream(true)
                    .start();
            return () -> !process.isAlive();
        } catch (IOException e) {
            throw new SetupException("cannot start the join listener: " + e.getMessage(), e);
        }
    }

    private static Path log(Installation installation) {
        return installation.secrets().resolve("join-listener.log");
    }

    /** The instructions for the machine that joins. */
    String text() {
        return """
                To add a node, install craton-hsm-node on another machine and run there:

                  sudo craton-hsm join %s

                It asks for this join token:

                  %s

                The token works for one machine, within %s minutes. Keep it secret: its user gets the cluster key.
                Port %s of this machine is open until the token expires, or that machine has joined.
                """.formatted(host, token.text(), lifetime.toMinutes(), JoinServer.PORT);
    }
}
