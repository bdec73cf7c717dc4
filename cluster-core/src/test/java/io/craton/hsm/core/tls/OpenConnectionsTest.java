package io.craton.hsm.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
    private final OpenConnections open = OpenConnections.ofOperators();
    private final List<Integer> closed = new ArrayList<>();

    /** @param source the last part of the source address */
    private void open(int connection, int source) {
        open(connection, "192.0.2." + source);
    }

    private void open(int connection, String source) {
        open.opened(connection, InetAddress.ofLiteral(source), () -> closed.add(connection));
    }

    @Test
    void closesTheOldestOfASourceThatHasTooMany() {
        open(-1, 1);
        for (int i = 0; i < OpenConnections.MAX_PER_SOURCE; i++) {
            open(i, "2001:db8::" + i);
        }
        assertThat(closed).isEmpty();

        open(1_000, "2001:db8::ffff");

        assertThat(closed).containsExactly(0);
    }

    @Test
    void aFloodFromManyAddressesDisplacesOnlyItself() {
        open(-1, 1);
        for (int i = 0; i < 10_000; i++) {
            open(i, 2 + i % 200);
        }

        assertThat(closed).hasSize(10_001 - OpenConnections.MAX).doesNotContain(-1);
        assertThat(open.identified(-1)).isTrue();
        assertThat(open.identified(closed.getFirst())).isFalse();
    }

    @Test
    void identifiedConnectionsHaveALimitOfTheirOwnAndAreNeverDisplaced() {
        for (int i = 0; i < OpenConnections.MAX; i++) {
            open(i, 1);
            assertThat(open.identified(i)).isTrue();
        }
        for (int i = 0; i <= OpenConnections.MAX; i++) {
            open(1_000 + i, i % 256);
        }
        assertThat(closed).containsExactly(1_000);
        assertThat(open.identified(1_001)).isFalse();

        open.closed(0);

        assertThat(open.identified(1_001)).isTrue();
    }
}
