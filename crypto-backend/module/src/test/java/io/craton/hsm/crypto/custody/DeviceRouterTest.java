package io.craton.hsm.crypto.custody;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.device.Arrangement;
import io.craton.hsm.cryptoki.DeviceTransport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class DeviceRouterTest {
    @Test
    void aReplyFromBeforeAnOutageDoesNotEndIt() {
        AtomicReference<Runnable> meanwhile = new AtomicReference<>();
        DeviceTransport transport = (_, _) -> {
            meanwhile.get().run();
            return new byte[0];
        };
        DeviceRouter router = new DeviceRouter(new DeviceSetup(
                "hsm",
                Arrangement.values()[0],
                Optional.of("wrap"),
                Set.of(),
                Duration.ofSeconds(5),
                Optional.of(transport),
                Map::of));
        DeviceInstance instance = router.instances().getFirst();

        meanwhile.set(() -> instance.markDown("unplugged"));
        var _ = router.attempt(instance, (_, client) -> client.describe());
        assertThat(instance.outage).contains("unplugged");

        meanwhile.set(() -> {});
        var _ = router.attempt(instance, (_, client) -> client.describe());
        assertThat(instance.outage).isEmpty();
    }
}
