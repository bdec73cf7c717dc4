package io.craton.hsm.core.tls;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * Counts the TLS handshakes that fail at one port, and logs at most one of them a second, because anyone can cause them.
 * A client that only connects and leaves, as a health check does, is not counted. Thread-safe.
 */
public final class RefusedHandshakes {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_REASON_CHARS = 400;
    private static final LongAdder TOTAL = new LongAdder();

    private final Consumer<String> log;
    private long loggedNanos = System.nanoTime() - PAUSE_NANOS;
    private long unlogged;

    public RefusedHandshakes(Consumer<String> log) {
        this.log = log;
    }

    /** The refused handshakes at all ports of this process. */
    public static long total() {
        return TOTAL.sum();
    }

    /** As {@link #note(String, String, Throwable)}, with the addresses of a connection. */
    public void note(@Nullable SocketAddress local, @Nullable SocketAddress remote, @Nullable Throwable failure) {
        note(
                local instanceof InetSocketAddress it ? "port " + it.getPort() : "a port",
                remote instanceof InetSocketAddress it ? it.getAddress().getHostAddress() : "",
                failure);
    }

    /** Completes the handshake of an accepted socket. */
    public void handshake(SSLSocket socket) throws IOException {
        SocketAddress local = socket.getLocalSocketAddress();
        try {
            socket.startHandshake();
        } catch (SSLException e) {
            note(local, socket.getRemoteSocketAddress(), e);
            throw e;
        }
    }

    /**
     * Notes the end of a handshake.
     *
     * @param port for example {@code the actor port}
     * @param client the address; empty if it is not known
     * @param failure null if the handshake has not failed
     */
    public void note(String port, String client, @Nullable Throwable failure) {
        if (failure instanceof SSLException refusal && !isConnectionLost(refusal)) {
            TOTAL.increment();
            logInTurn(port, client, refusal);
        }
    }

    private static boolean isConnectionLost(SSLException failure) {
        return failure.getCause() instanceof IOException cause && !(cause instanceof SSLException);
    }

    private synchronized void logInTurn(String port, String client, SSLException refusal) {
        long now = System.nanoTime();
        if (now - loggedNanos < PAUSE_NANOS) {
            unlogged++;
            return;
        }
        log.accept("a TLS handshake" + (client.isEmpty() ? "" : " of " + client) + " was refused at " + port + ": "
                + reason(refusal) + (unlogged == 0 ? "" : " (" + unlogged + " earlier refusals not logged)"));
        loggedNanos = now;
        unlogged = 0;
    }

    /** A message can quote the client's bytes, and those of plain HTTP may contain a credential. */
    private static String reason(SSLException refusal) {
        String text = TlsFailure.describe(refusal)
                .replaceAll("\\p{XDigit}{65,}", "...")
                .replaceAll("[^ -~]", "?");
        return text.substring(0, Math.min(text.length(), MAX_REASON_CHARS));
    }
}
