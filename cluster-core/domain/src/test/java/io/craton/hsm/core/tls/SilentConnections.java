package io.craton.hsm.core.tls;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** More connections than a listener keeps for strangers, none of which sends anything. */
public final class SilentConnections implements AutoCloseable {
    private static final int SURPLUS = 20;

    private final List<SocketChannel> channels = new ArrayList<>();

    /** Returns when the listener on the loopback address has closed the surplus. */
    public static SilentConnections to(int port) throws IOException {
        SilentConnections silent = new SilentConnections();
        for (int i = 0; i < OpenConnections.MAX + SURPLUS; i++) {
            silent.channels.add(SocketChannel.open(new InetSocketAddress("127.0.0.1", port)));
            silent.channels.getLast().configureBlocking(false);
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> silent.channels.stream()
                                .filter(SilentConnections::isClosed)
                                .count()
                        >= SURPLUS);
        return silent;
    }

    /** Whether the newest connection is open. It is not if the listener refuses newcomers, or only has a timeout. */
    public boolean isNewestOpen() {
        return !isClosed(channels.getLast());
    }

    private static boolean isClosed(SocketChannel channel) {
        try {
            return channel.read(ByteBuffer.allocate(64)) < 0;
        } catch (IOException reset) {
            return true;
        }
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : channels) {
            channel.close();
        }
    }
}
