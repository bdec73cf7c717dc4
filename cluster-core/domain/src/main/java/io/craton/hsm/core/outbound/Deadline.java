package io.craton.hsm.core.outbound;

import io.craton.hsm.core.Background;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The time by which a whole exchange with a peer must have ended: name resolution, connecting, TLS, and every read and
 * write. A socket's own timeout covers neither names, nor writes, nor a peer that sends one byte at a time. Thread-safe.
 */
public final class Deadline implements AutoCloseable {
    /** Blocking work. */
    @FunctionalInterface
    public interface Step<T> {
        T run() throws IOException;
    }

    /** Blocking work that puts its sockets under a deadline. */
    @FunctionalInterface
    public interface Exchange<T> {
        T run(Deadline deadline) throws IOException;
    }

    private final Duration limit;
    private final long startNanos = System.nanoTime();

    /** True when the time is up, and false if this was closed first. */
    private final CompletableFuture<Boolean> passed = new CompletableFuture<>();

    private Deadline(Duration limit) {
        this.limit = limit;
        var _ = passed.completeOnTimeout(true, limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Close it when the exchange has ended. */
    public static Deadline after(Duration limit) {
        return new Deadline(limit);
    }

    /** @throws SocketTimeoutException if the exchange fails after the time is up */
    public static <T> T within(Duration limit, Exchange<T> exchange) throws IOException {
        try (Deadline deadline = after(limit)) {
            try {
                return exchange.run(deadline);
            } catch (IOException e) {
                throw deadline.hasPassed() ? deadline.timeout() : e;
            }
        }
    }

    /** Runs a step on a resource that is already open; see {@link #guard}. */
    public static <T> T within(Duration limit, Closeable resource, Step<T> step) throws IOException {
        return within(limit, deadline -> {
            var _ = deadline.guard(resource);
            return step.run();
        });
    }

    /**
     * Closes the resource when the time is up, which ends every wait on it. Otherwise the caller closes it.
     *
     * @param resource must close without blocking: a TCP socket, and not the TLS socket on top of it
     */
    public <C extends Closeable> C guard(C resource) {
        var _ = passed.thenAccept(isLate -> {
            if (isLate) {
                abort(resource);
            }
        });
        return resource;
    }

    /** Returns a guarded TCP connection, without a proxy. */
    public Socket connect(String host, int port) throws IOException {
        return connect(new Socket(Proxy.NO_PROXY), host, port);
    }

    /** Connects and guards a new socket. Closes it if that fails. */
    public Socket connect(Socket socket, String host, int port) throws IOException {
        try {
            guard(socket).connect(new InetSocketAddress(resolve(host).getFirst(), port));
            return socket;
        } catch (IOException e) {
            abort(socket);
            throw hasPassed() ? timeout() : e;
        }
    }

    /** Returns a guarded connection to a Unix socket. Connecting blocks while the listener's backlog is full. */
    public SocketChannel connect(Path socket) throws IOException {
        SocketChannel channel = guard(SocketChannel.open(StandardProtocolFamily.UNIX));
        try {
            channel.connect(UnixDomainSocketAddress.of(socket));
            return channel;
        } catch (IOException e) {
            abort(channel);
            throw e;
        }
    }

    /** The addresses of a host; at least one. */
    public List<InetAddress> resolve(String host) throws IOException {
        try {
            return List.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            return call(() -> List.of(InetAddress.getAllByName(host)));
        }
    }

    /**
     * For code that hides its sockets. Runs the step on a virtual thread, and interrupts that when the time is up, which
     * closes the socket that it waits for. A step that ignores the interrupt, as the resolver does, is left to end alone.
     */
    public <T> T call(Step<T> step) throws IOException {
        FutureTask<T> task = new FutureTask<>(step::run);
        Background.NOW.execute(task);
        return await(task);
    }

    /** Waits for a result, and cancels the work if there is none in time. */
    public <T> T await(Future<T> result) throws IOException {
        try {
            return result.get(remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        } catch (TimeoutException e) {
            result.cancel(true);
            throw timeout();
        } catch (InterruptedException e) {
            result.cancel(true);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    public boolean hasPassed() {
        return remainingNanos() <= 0;
    }

    private long remainingNanos() {
        return limit.toNanos() - (System.nanoTime() - startNanos);
    }

    private SocketTimeoutException timeout() {
        return new SocketTimeoutException("no answer within " + limit.toMillis() + " ms");
    }

    /** Closes a connection on which nothing remains to be sent. */
    public static void abort(Closeable connection) {
        try {
            connection.close();
        } catch (IOException _) {
            // The descriptor is released in any case.
        }
    }

    /** Leaves the guarded resources as they are. */
    @Override
    public void close() {
        passed.complete(false);
    }
}
