package io.craton.hsm.formats.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class ProcessNamesTest {
    private static final Caller WEB = Caller.application("web", "192.0.2.1");

    private final ProcessNames names = new ProcessNames();

    private static ApplicationId process(long owner, long number) {
        return new ApplicationId(Octets.wrap(ByteBuffer.allocate(ApplicationId.BYTES)
                .putLong(owner)
                .putLong(number)
                .array()));
    }

    @Test
    void theOldestProcessBeyondTheLimitKeepsOnlyItsName() {
        for (int i = 0; i < ProcessNames.MAX_PROCESSES; i++) {
            names.connected(process(1, i), WEB);
        }
        assertThat(names.of(process(1, 0))).contains(WEB);
        names.connected(process(1, -1), WEB);
        assertThat(names.of(process(1, 0))).contains(Caller.application("web", ""));
        assertThat(names.of(process(2, 0))).isEmpty();
    }

    @Test
    void forgetsTheOldestOwnerBeyondTheLimit() {
        for (int i = 0; i <= ProcessNames.MAX_OWNERS; i++) {
            names.connected(process(i, 0), WEB);
            names.ended(process(i, 0));
        }
        assertThat(names.of(process(0, 0))).isEmpty();
        assertThat(names.of(process(1, 0))).isPresent();
    }
}
