package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.crypto.BreakableModule;
import io.craton.hsm.crypto.CryptoModule;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SelfTestMonitorTest {
    private final BreakableModule breakable = BreakableModule.open();
    private final AtomicInteger steps = new AtomicInteger();

    @Test
    void stepsAsideOnceWhenASelfTestFails() {
        try (SelfTestMonitor watch =
                new SelfTestMonitor(breakable.module(), Duration.ofDays(1), steps::incrementAndGet)) {
            assertThat(watch).isNotNull();
            assertThat(steps).hasValue(0);
            breakable.fail("a test");
            breakable.fail("another test");
            await().until(() -> steps.get() == 1);
        }
    }

    @Test
    void repeatsSelfTestsAfterTheInterval() {
        CryptoModule module = breakable.module();
        Instant before = Instant.now();
        try (SelfTestMonitor watch = new SelfTestMonitor(module, Duration.ofMillis(10), steps::incrementAndGet)) {
            assertThat(watch).isNotNull();
            await().until(() -> module.backends().getFirst().tested().isAfter(before));
            assertThat(steps).hasValue(0);
        }
    }
}
