package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyPollTest {
    private static final int WAITS = 100_000;

    /** A client whose requests come at once or never. Each look at it takes longer than the limit. */
    private static final class Client extends InputStream {
        boolean isQuick;
        int looks;
        long nanos;

        @Override
        public int available() {
            looks++;
            nanos += BusyPoll.LIMIT_NANOS + 1;
            return isQuick ? 1 : 0;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            throw new UnsupportedOperationException();
        }
    }

    private final Client client = new Client();
    private final BusyPoll spin = new BusyPoll(client, () -> client.nanos);

    private int looksIn(int waits) throws IOException {
        client.looks = 0;
        for (int i = 0; i < waits; i++) {
            spin.await();
        }
        return client.looks;
    }

    @Test
    void hardlyPollsForAClientThatIsSlow() throws IOException {
        assertThat(looksIn(WAITS)).isBetween(WAITS / (BusyPoll.MAX_PENALTY + 1), 2 * WAITS / BusyPoll.MAX_PENALTY);
    }

    @Test
    void pollsAgainWhenTheClientBecomesQuick() throws IOException {
        looksIn(WAITS);
        client.isQuick = true;

        assertThat(looksIn(WAITS)).isGreaterThanOrEqualTo(WAITS - BusyPoll.MAX_PENALTY);
    }

    @Test
    void aRareMissCostsOneWait() throws IOException {
        for (int i = 0; i < 10; i++) {
            client.isQuick = false;
            looksIn(1);
            client.isQuick = true;
            assertThat(looksIn(100)).isEqualTo(99);
        }
    }

    /** The JDK does not promise this, and without it polling would never see a request. */
    @Test
    void aUnixSocketReportsItsAvailableBytes(@TempDir Path directory) throws IOException {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(directory.resolve("s"));
        try (ServerSocketChannel server =
                        ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
                SocketChannel sender = SocketChannel.open(address);
                InputStream received = Channels.newInputStream(server.accept())) {
            assertThat(received.available()).isZero();
            sender.write(ByteBuffer.allocate(3));
            await().until(() -> received.available() == 3);
        }
    }
}
