package io.craton.hsm.ops.cluster.access;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.craton.hsm.core.tls.RawHttp2;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;

/**
 * Clients without a credential that connect to ports of this machine at a steady rate, and never close a connection
 * themselves. A quarter of them have the address of the test's applications. Thread-safe.
 */
final class AnonymousFlood implements AutoCloseable {
    /** Part of the malformed requests. */
    static final String MALFORMED = "written-by-a-stranger";

    /** For each port. Within the deadline of a connection, this fills every port's budget. */
    private static final int CONNECTIONS_PER_SECOND = 20;

    /** At most one in so many completes a handshake, which costs the test as much as the node. */
    private static final int HANDSHAKE_EVERY = 5;

    /** The flood waits for its handshakes, so that it attacks the memory of a slow machine, and not only its processors. */
    private static final int HANDSHAKES_AT_A_TIME = 3;

    private static final int OTHER_ADDRESSES = 100;
    private static final int MAX_OPEN = 12_000;
    private static final int STREAMS = 127;
    private static final int PATIENCE_MILLIS = 15_000;
    private static final int KEEP_ALIVE_SECONDS = 5;

    private interface Attack {
        /** Returns or throws when the node has closed the connection. */
        void run(Socket socket) throws IOException;
    }

    private interface Handshake<T> {
        T run() throws IOException;
    }

    private final SSLContext tls;
    private final List<Attack> cheap = List.of(AnonymousFlood::awaitEnd, AnonymousFlood::unfinishedHandshake);
    private final List<Attack> afterHandshake = List.of(
            this::tinyFrames,
            this::manyUnreadStreams,
            this::unfinishedBodies,
            this::endlessHeaders,
            this::unreadResponses,
            socket -> malformed(socket, "host: " + MALFORMED + ":port"),
            socket -> malformed(socket, "host: a\r\nhost: " + MALFORMED));

    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final Map<Socket, Integer> open = new ConcurrentHashMap<>();
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong handshakes = new AtomicLong();
    private final Semaphore handshaking = new Semaphore(HANDSHAKES_AT_A_TIME, true);

    /** Used only by the thread of {@link #pace}, like {@link #attacks}. */
    private int round;

    private int attacks;

    /** @param tls trusts the node, and has no certificate */
    AnonymousFlood(SSLContext tls, List<Integer> ports) {
        this.tls = tls;
        var _ = pace.scheduleWithFixedDelay(
                () -> connectToAll(ports), 0, 1_000 / CONNECTIONS_PER_SECOND, TimeUnit.MILLISECONDS);
    }

    private void connectToAll(List<Integer> ports) {
        round++;
        Attack attack = round % HANDSHAKE_EVERY == 0 && !handshaking.hasQueuedThreads()
                ? afterHandshake.get(attacks++ % afterHandshake.size())
                : cheap.get(round / 4 % cheap.size());
        InetAddress source = InetAddress.ofLiteral("127.0.0." + (round % 4 == 0 ? 1 : 2 + round / 4 % OTHER_ADDRESSES));
        for (int port : open.size() < MAX_OPEN ? ports : List.<Integer>of()) {
            Socket socket = new Socket();
            open.put(socket, port);
            Thread.ofVirtual().start(() -> run(attack, socket, source, port));
        }
    }

    private void run(Attack attack, Socket socket, InetAddress source, int port) {
        try (socket) {

            // If a port's backlog overflows, the kernel forgets a connection without telling a silent client.
            socket.setKeepAlive(true);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEP_ALIVE_SECONDS);
            socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEP_ALIVE_SECONDS);
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(new InetSocketAddress("127.0.0.1", port), PATIENCE_MILLIS);
            connections.incrementAndGet();
            attack.run(socket);
        } catch (IOException _) {
            // The node has closed the connection, or this port does not speak the protocol.
        } finally {
            open.remove(socket);
        }
    }

    private static void awaitEnd(Socket socket) throws IOException {
        socket.setSoTimeout(0);
        byte[] ignored = new byte[512];
        while (socket.getInputStream().read(ignored) >= 0) {
            // Only the end matters.
        }
    }

    /** The longest ClientHello that the JDK accepts, without its last byte. */
    private static void unfinishedHandshake(Socket socket) throws IOException {
        int record = 16_000;
        ByteBuffer hello = ByteBuffer.allocate(2 * (5 + record) - 1);
        byte[] header = {22, 3, 1, (byte) (record >> 8), (byte) record};
        hello.put(header).putInt(1 << 24 | (2 * record - 4)).put(5 + record, header);
        socket.getOutputStream().write(hello.array());
        awaitEnd(socket);
    }

    /** Leaves an answer of gRPC reflection unread, and then sends frames of one byte. */
    private void tinyFrames(Socket socket) throws IOException {
        RawHttp2 client = handshake(() -> new RawHttp2(tls, socket, 0));
        client.askForServices(1, 600);
        for (int i = 0; i < 100; i++) {
            client.send(new RawHttp2.Frame(RawHttp2.DATA, 0, 1, new byte[1]), 5_000);
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
        awaitEnd(socket);
    }

    private void manyUnreadStreams(Socket socket) throws IOException {
        RawHttp2 client = handshake(() -> new RawHttp2(tls, socket, 0));
        for (int i = 0; i < STREAMS; i++) {
            String path = i % 2 == 0 ? "/healthz" : "/api/v1/openapi.json";
            client.send(RawHttp2.request(1 + 2 * i, RawHttp2.END_STREAM, "GET", path), 1);
        }
        awaitEnd(socket);
    }

    private void unfinishedBodies(Socket socket) throws IOException {
        RawHttp2 client = handshake(() -> new RawHttp2(tls, socket, 0));
        for (int i = 0; i < STREAMS; i++) {
            String path = i % 2 == 0 ? "/v1/transit/encrypt/key" : "/api/v1/sign-in";
            client.send(RawHttp2.request(1 + 2 * i, 0, "POST", path, "content-type", "application/json"), 1);
            client.send(new RawHttp2.Frame(RawHttp2.DATA, 0, 1 + 2 * i, new byte[500]), 1);
        }
        awaitEnd(socket);
    }

    private void endlessHeaders(Socket socket) throws IOException {
        dribble(socket, "GET /healthz HTTP/1.1\r\n" + "a:b\r\n".repeat(3_000));
    }

    private void unreadResponses(Socket socket) throws IOException {
        dribble(socket, "GET /api/v1/openapi.json HTTP/1.1\r\nhost: 127.0.0.1\r\n\r\n".repeat(20) + "GET /");
    }

    private void malformed(Socket socket, String headers) throws IOException {
        dribble(socket, "GET /healthz HTTP/1.1\r\n" + headers + "\r\n\r\n");
    }

    /** Sends the text, and then one byte a second. It reads nothing. */
    private void dribble(Socket socket, String text) throws IOException {
        OutputStream out = handshake(() -> {
            socket.setSoTimeout(PATIENCE_MILLIS);
            SSLSocket secured =
                    (SSLSocket) tls.getSocketFactory().createSocket(socket, "127.0.0.1", socket.getPort(), true);
            secured.startHandshake();
            return secured.getOutputStream();
        });
        out.write(text.getBytes(US_ASCII));
        while (!socket.isClosed()) {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            out.write('a');
        }
    }

    private <T> T handshake(Handshake<T> handshake) throws IOException {
        handshaking.acquireUninterruptibly();
        try {
            T done = handshake.run();
            handshakes.incrementAndGet();
            return done;
        } finally {
            handshaking.release();
        }
    }

    long handshakes() {
        return handshakes.get();
    }

    long connections() {
        return connections.get();
    }

    /** Opens no more connections. */
    void stop() {
        pace.close();
    }

    /** For each port, the connections that the node has not closed yet. */
    Map<Integer, Integer> stillOpen() {
        Map<Integer, Integer> counts = new TreeMap<>();
        open.values().forEach(port -> counts.merge(port, 1, Integer::sum));
        return counts;
    }

    @Override
    public void close() throws IOException {
        stop();
        for (Socket socket : open.keySet()) {
            socket.close();
        }
    }
}
