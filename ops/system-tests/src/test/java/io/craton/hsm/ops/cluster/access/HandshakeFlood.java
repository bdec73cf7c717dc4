package io.craton.hsm.ops.cluster.access;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Replays one ClientHello with an expensive key exchange at ports of this machine, which costs the sender nothing. */
final class HandshakeFlood implements AutoCloseable {
    /** Not the address of the nodes. */
    private static final InetSocketAddress SOURCE = new InetSocketAddress("127.0.0.2", 0);

    private static final int CONNECTIONS_PER_PORT = 200;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int HANDSHAKE_RECORD = 22;

    /** Leaves processor time to the nodes, which would otherwise have machines of their own. */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(1);

    private final ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor();
    private final LongAdder answered = new LongAdder();

    HandshakeFlood(List<Integer> ports) throws GeneralSecurityException, IOException {
        byte[] hello = clientHello();
        for (int i = 0; i < CONNECTIONS_PER_PORT; i++) {
            ports.forEach(port -> senders.execute(() -> replay(hello, port)));
        }
    }

    private static byte[] clientHello() throws GeneralSecurityException, IOException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        // The key exchange uses the first. Without the second, the JDK would not accept the nodes' certificates.
        parameters.setNamedGroups(new String[] {"secp521r1", "secp256r1"});
        parameters.setApplicationProtocols(new String[] {"h2"});
        engine.setSSLParameters(parameters);
        ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }

    private void replay(byte[] hello, int port) {
        while (!senders.isShutdown()) {
            if (isAnswered(hello, port)) {
                answered.increment();
            } else {
                LockSupport.parkNanos(PAUSE_AFTER_REFUSAL.toNanos());
            }
        }
    }

    private static boolean isAnswered(byte[] hello, int port) {
        try (Socket socket = new Socket()) {
            socket.bind(SOURCE);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress("127.0.0.1", port), TIMEOUT_MILLIS);
            socket.getOutputStream().write(hello);
            return socket.getInputStream().read() == HANDSHAKE_RECORD;
        } catch (IOException e) {
            return false;
        }
    }

    /** How many key exchanges the nodes have computed. */
    long answered() {
        return answered.sum();
    }

    @Override
    public void close() {
        senders.shutdownNow();
        senders.close();
    }
}
