package io.craton.hsm.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.Peer;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.gateway.wire.Wire;
import org.junit.jupiter.api.Test;

class QuotasTest {
    private final Quotas quotas = new Quotas(new ApplicationLimits(2, 3, Wire.MAX_FRAME_BYTES));

    @Test
    void anApplicationAtItsConnectionLimitDoesNotAffectOthers() {
        Quota first = quotas.connect(new Peer.Named("web", "192.0.2.1")).orElseThrow();
        assertThat(quotas.connect(new Peer.Named("web", "user 33"))).contains(first);

        assertThat(quotas.connect(new Peer.Named("web", "192.0.2.2"))).isEmpty();
        assertThat(quotas.connect(new Peer.Named("backup", "192.0.2.1"))).isPresent();
        assertThat(quotas.connect(new Peer.LocalUser(33))).isPresent();

        quotas.disconnect(first);
        assertThat(quotas.connect(new Peer.Named("web", "192.0.2.2"))).contains(first);
    }

    @Test
    void aRequestThatIsRepeatedOpensOneSession() {
        Quota quota = quotas.connect(new Peer.LocalUser(33)).orElseThrow();
        ApplicationId application = new ApplicationId(Octets.wrap(new byte[ApplicationId.BYTES]));
        RequestId first = new RequestId(application, 1);
        RequestId second = new RequestId(application, 2);
        assertThat(quota.opens(first)).containsExactly(first);
        assertThat(quota.opens(first)).containsExactly(first);
        assertThat(quota.opens(second)).containsExactlyInAnyOrder(first, second);
        quota.opened(first);
        assertThat(quota.opens(second)).containsExactly(second);
    }

    @Test
    void aRequestProceedsWhenAnotherReleasesItsMemory() {
        Quota quota = quotas.connect(new Peer.LocalUser(33)).orElseThrow();
        assertThat(quota.reserve(Wire.MAX_FRAME_BYTES)).isTrue();
        assertThat(quota.reserve(1)).isFalse();
        quota.release(Wire.MAX_FRAME_BYTES);
        assertThat(quota.reserve(1)).isTrue();
    }
}
