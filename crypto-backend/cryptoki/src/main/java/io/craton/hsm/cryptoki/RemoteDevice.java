package io.craton.hsm.cryptoki;

import io.craton.hsm.core.outbound.Deadline;
import io.craton.hsm.core.tls.RenewableTls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The connections to a {@link DeviceServer}. Thread-safe. */
final class RemoteDevice implements DeviceTransport {
    private final DeviceSettings.Remote settings;
    private final RenewableTls tls;
    private final Semaphore sessions;
    private final Deque<TlsConnection> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean closed;

    RemoteDevice(DeviceSettings.Remote settings) {
        this.settings = settings;
        this.tls = TlsConnection.renewable(settings.tls());
        this.sessions = new Semaphore(settings.sessions(), true);
    }

    @Override
    public byte[] exchange(byte[] request, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        // The server answers a health check even while every session generates an RSA key.
        boolean needsSession = !DeviceRequest.DESCRIBE.matches(request);
        try {
            if (needsSession && !sessions.tryAcquire(setUpNanos(deadline), TimeUnit.NANOSECONDS)) {
                throw new IOException("all sessions of the device are busy");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the device");
        }
        try {
            return DeviceRequest.requireAvailable(send(request, deadline));
        } catch (IOException e) {
            throw new IOException(
                    "craton-device at " + settings.host() + ":" + settings.port() + ": "
                            + Objects.requireNonNullElse(e.getMessage(), "the connection was closed"),
                    e);
        } finally {
            sessions.release(needsSession ? 1 : 0);
            if (closed) {
                suspend();
            }
        }
    }

    /** The long deadline of an RSA generation does not apply to the steps before it. */
    private long setUpNanos(long deadline) {
        return Math.min(deadline - System.nanoTime(), settings.timeout().toNanos());
    }

    private byte[] send(byte[] request, long deadline) throws IOException {
        TlsConnection used = idle.pollFirst();
        if (used != null) {
            try {
                return sendOn(used, request, deadline);
            } catch (IOException e) {
                // The server closes idle connections, or has restarted. The other connections are older still.
                suspend();
                if (e instanceof SocketTimeoutException) {
                    throw e;
                }
            }
        }
        return sendOn(connect(deadline), request, deadline);
    }

    private byte[] sendOn(TlsConnection connection, byte[] request, long deadline) throws IOException {
        try {
            byte[] reply = connection.within(
                    deadline - System.nanoTime(), () -> connection.send(request).receive());
            idle.addFirst(connection);
            return reply;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private TlsConnection connect(long deadline) throws IOException {
        Socket socket = new Socket();
        try {

            // A request that has timed out must not be delivered when the network is back.
            socket.setSoLinger(true, 0);
            return Deadline.within(Duration.ofNanos(setUpNanos(deadline)), setUp -> {
                TlsConnection connection = new TlsConnection(
                        setUp.connect(socket, settings.host(), settings.port()), tls.current(), settings.host());
                var _ = connection.handshake();
                return connection;
            });
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void suspend() {
        for (TlsConnection each = idle.poll(); each != null; each = idle.poll()) {
            each.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        suspend();
    }
}
