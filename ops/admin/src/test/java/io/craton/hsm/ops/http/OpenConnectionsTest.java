package io.craton.hsm.ops.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest {
    private final OpenConnections open = new OpenConnections();
    private final List<Integer> closed = new ArrayList<>();

    /** @param source the last part of the source address */
    private void open(int connection, int source) {
        open.opened(connection, InetAddress.ofLiteral("192.0.2." + source), () -> closed.add(connection));
    }

    @Test
    void closesTheOldestOfASourceThatHasTooMany() {
        open(-1, 1);
        for (int i = 0; i < OpenConnections.MAX_PER_SOURCE; i++) {
            open(i, 2);
        }
        assertThat(closed).isEmpty();
        open(1_000, 2);
        assertThat(closed).containsExactly(0);
    }

    @Test
    void closesTheOldestOfAllAndNoneWithACertificate() {
        for (int i = 0; i < OpenConnections.MAX; i++) {
            open(i, i);
        }
        open.identified(0);
        open(1_000, 1);
        assertThat(closed).containsExactly(1);
        open.closed(2);
        open(1_001, 1);
        assertThat(closed).containsExactly(1);
    }

    @Test
    void closesTheNewestIfAllOthersHaveACertificate() {
        for (int i = 0; i < OpenConnections.MAX; i++) {
            open(i, 1);
            open.identified(i);
        }
        open(1_000, 2);
        assertThat(closed).containsExactly(1_000);
    }
}
