package io.craton.hsm.ops.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class KnownGatewaysTest {
    private final List<NodeAnswer> members = new ArrayList<>();
    private long nanos;
    private final KnownGateways gateways = new KnownGateways(() -> members, () -> nanos);

    private static NodeAnswer described(String node, Optional<String> gateway) {
        return new NodeAnswer.Described(
                new NodeDescription(
                        node,
                        "test",
                        new NodeDescription.Levels(3, 3),
                        0,
                        1,
                        true,
                        false,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        gateway,
                        Optional.empty(),
                        Optional.empty(),
                        new NodeDescription.CryptoStatus(false, ""),
                        List.of()),
                Instant.EPOCH);
    }

    private static NodeAnswer silent(String node) {
        return new NodeAnswer.Silent(node, Optional.empty());
    }

    @Test
    void areThoseOfAllMembersByName() {
        members.add(described("n2", Optional.of("tls://b:1")));
        members.add(described("n1", Optional.of("tls://a:1")));
        members.add(described("n3", Optional.empty()));

        assertThat(gateways.get()).containsExactly("tls://a:1", "tls://b:1");
    }

    @Test
    void keepOneThatIsDownUntilItIsNoMemberAnyMore() {
        members.add(described("n1", Optional.of("tls://a:1")));
        members.add(described("n2", Optional.of("tls://b:1")));
        gateways.get();

        members.set(1, silent("n2"));
        assertThat(gateways.get()).containsExactly("tls://a:1", "tls://b:1");

        members.remove(1);
        assertThat(gateways.get()).containsExactly("tls://a:1");
    }

    @Test
    void areWithheldUntilEveryMemberHasAnsweredOrTimedOut() {
        members.add(described("n1", Optional.of("tls://a:1")));
        members.add(silent("n2"));
        nanos = KnownGateways.STARTUP_WAIT.toNanos();
        assertThat(gateways.get()).isEmpty();

        nanos++;
        assertThat(gateways.get()).containsExactly("tls://a:1");
    }
}
