package io.craton.hsm.raft.election;

import static io.craton.hsm.raft.election.SharedHeartbeat.MARSHALLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.raft.election.SharedHeartbeat.Term;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

class SharedHeartbeatTest {
    private static final Term TERM = new Term(new UUID(1, 2), 3);
    private static final SharedHeartbeat HEARTBEAT = new SharedHeartbeat("n1", List.of(TERM), List.of());
    private static final byte[] BYTES = HexFormat.of()
            .parseHex("00026e31" + "0001" + "0000000000000001" + "0000000000000002" + "0000000000000003" + "0000");

    @Test
    void keepsItsFormat() throws IOException {
        assertThat(MARSHALLER.stream(HEARTBEAT).readAllBytes()).isEqualTo(BYTES);
        assertThat(parse(BYTES)).isEqualTo(HEARTBEAT);
    }

    @Test
    void ignoresTheFieldsOfALaterVersion() {
        assertThat(parse(Arrays.copyOf(BYTES, BYTES.length + 9))).isEqualTo(HEARTBEAT);
    }

    @Test
    void refusesEveryTruncatedMessage() {
        for (int length = 0; length < BYTES.length; length++) {
            byte[] truncated = Arrays.copyOf(BYTES, length);
            assertThatThrownBy(() -> parse(truncated)).isInstanceOf(StatusRuntimeException.class);
        }
    }

    @Test
    void carriesAllGroupsButNothingOverItsLimit() {
        SharedHeartbeat all = new SharedHeartbeat("n1", Collections.nCopies(65, TERM), Collections.nCopies(65, TERM));
        SharedHeartbeat tooLong = new SharedHeartbeat("n".repeat(SharedHeartbeat.MAX_BYTES), List.of(), List.of());

        assertThat(MARSHALLER.parse(MARSHALLER.stream(all))).isEqualTo(all);
        assertThatThrownBy(() -> MARSHALLER.parse(MARSHALLER.stream(tooLong)))
                .isInstanceOf(StatusRuntimeException.class);
    }

    private static SharedHeartbeat parse(byte[] bytes) {
        return MARSHALLER.parse(new ByteArrayInputStream(bytes));
    }
}
