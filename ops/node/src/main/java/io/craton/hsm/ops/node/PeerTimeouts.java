package io.craton.hsm.ops.node;

import io.craton.hsm.ops.node.TcpSocket.Option;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes every connection between nodes try its link at least once a second, so that it works again soon after a repair.
 * TCP doubles its pause with each retransmission, and never learns by itself that the other end of an idle connection
 * is gone. So a connection whose pause gets too long is reset, and its owner opens a new one; an idle one is probed.
 *
 * <p>Only the peer's kernel has to answer, so a slow or paused process loses no connection. Neither Ratis nor Pekko
 * offers its sockets, so this class finds them among the open files of the process. Thread-safe.
 */
final class PeerTimeouts implements AutoCloseable {
    /** On a local network, a connection reaches this back-off after 1.5 s without an answer. */
    private static final Duration TOO_LONG_A_PAUSE = Duration.ofSeconds(1);

    private static final int PROBE_SECONDS = 1;

    /** Ends an idle connection whose probes get no answer, so that its owner looks up the peer's name again. */
    private static final int SILENCE_MILLIS = 15_000;

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private static final Logger LOG = LoggerFactory.getLogger(PeerTimeouts.class);

    private final Supplier<Set<Integer>> ports;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-links").factory());

    /** Only on the timer's thread. */
    private boolean hasFailed;

    /** @param ports the Raft and actor ports of all members */
    PeerTimeouts(Supplier<Set<Integer>> ports) {
        this.ports = ports;
    }

    void start() {
        var _ = timer.scheduleWithFixedDelay(this::round, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void round() {
        try (Arena arena = Arena.ofConfined()) {
            for (TcpSocket socket : TcpSocket.withPorts(ports.get(), arena)) {
                check(socket);
            }
        } catch (IOException | RuntimeException e) {
            if (!hasFailed) {
                hasFailed = true;
                LOG.warn("connections to other nodes may take minutes to recover from a fault: {}", e.toString());
            }
        }
    }

    private static void check(TcpSocket socket) throws IOException {
        if (socket.backOff().compareTo(TOO_LONG_A_PAUSE) >= 0) {
            socket.reset();
        } else if (socket.get(Option.USER_TIMEOUT_MILLIS) != SILENCE_MILLIS) {
            socket.set(Option.USER_TIMEOUT_MILLIS, SILENCE_MILLIS);
            socket.set(Option.KEEP_IDLE_SECONDS, PROBE_SECONDS);
            socket.set(Option.KEEP_INTERVAL_SECONDS, PROBE_SECONDS);
            socket.set(Option.KEEP_ALIVE, 1);
            // Once its owner has closed it, only the kernel can reach the connection. The peer may still wait for its
            // data.
            socket.set(Option.MAX_BACK_OFF_MILLIS, (int) TOO_LONG_A_PAUSE.toMillis());
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
