package io.craton.hsm.cryptoki;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.craton.hsm.core.outbound.SlowPeer;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class RemoteDeviceTest {
    @Test
    void givesUpOnASlowHelper() throws Exception {
        byte[] length = ByteBuffer.allocate(Integer.BYTES)
                .putInt(DeviceTransport.MAX_MESSAGE_BYTES)
                .array();
        SlowPeer.assertGivesUp(length, peer -> {
            try (DeviceTransport device =
                    new DeviceSettings.Remote(SlowPeer.HOST, peer.port(), SlowPeer.files(), 1, SlowPeer.LIMIT).open()) {
                assertThatThrownBy(new DeviceClient(device, SlowPeer.LIMIT)::describe)
                        .hasMessageContaining("no answer within");
            }
        });
    }
}
