package io.craton.hsm.audit;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.outbound.SlowPeer;
import io.craton.hsm.core.tls.TrustedTls;
import java.util.List;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

class SlowCollectorsTest {
    private static final Checkpoint.Signed CHECKPOINT =
            new Checkpoint.Signed(new Checkpoint("demo", 3, MerkleHash.ofNothing()), List.of());

    private static void assertGivesUp(Destination destination) {
        assertThatIOException()
                .isThrownBy(() -> {
                    try (Destination.Connection connection = destination.connect()) {
                        while (true) {
                            connection.send(CHECKPOINT);
                            connection.flush();
                        }
                    }
                })
                .withMessageContaining("no answer within 300 ms");
    }

    @Test
    void givesUpOnASyslogCollectorThatIsSlowOrStopsReading() throws Exception {
        SSLSocketFactory sockets = TrustedTls.of(SlowPeer.authorities()).getSocketFactory();
        SlowPeer.assertGivesUp(
                new byte[0],
                peer -> assertGivesUp(new SyslogCollector(SlowPeer.HOST, peer.port(), sockets, SlowPeer.LIMIT)));
    }

    @Test
    void givesUpOnASlowOpenTelemetryCollector() throws Exception {
        SlowPeer.assertGivesUp(
                SlowPeer.HTTP,
                peer -> assertGivesUp(new OtlpCollector("n1", peer.url(), SlowPeer.authorities(), SlowPeer.LIMIT)));
    }

    @Test
    void givesUpOnASlowReceiverOfCheckpoints() throws Exception {
        SlowPeer.assertGivesUp(SlowPeer.HTTP, peer -> {
            try (CheckpointReceiver receiver =
                    new CheckpointReceiver(peer.url(), SlowPeer.authorities(), SlowPeer.LIMIT)) {
                assertThatIOException()
                        .isThrownBy(() -> receiver.put(CHECKPOINT))
                        .withMessageContaining("no answer within 300 ms");
            }
        });
    }
}
