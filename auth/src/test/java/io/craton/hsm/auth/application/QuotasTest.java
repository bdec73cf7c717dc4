package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class QuotasTest {
    private final Quotas quotas = new Quotas(
            new ApplicationLimits(2, 3, ApplicationLimits.MIN_REQUEST_BYTES), new MemoryBudget(() -> 1L << 30));

    @Test
    void theRequestsOfOneApplicationLeaveRoomInTheBudgetOfTheNode() {
        MemoryBudget budget = new MemoryBudget(() -> 4_000L * Quota.HEAP_PER_BYTE);
        Quota greedy = new Quota(new Peer.Named("app-33", "user 33"), ApplicationLimits.DEFAULT, budget);
        Quota other = new Quota(new Peer.Named("app-34", "user 34"), ApplicationLimits.DEFAULT, budget);

        assertThat(greedy.tryReserve(3_000)).isTrue();
        assertThat(greedy.tryReserve(1)).isFalse();
        assertThat(other.tryReserve(750)).isTrue();

        greedy.release(3_000);
        other.release(750);
        assertThat(budget.use().usedBytes()).isZero();
    }

    @Test
    void anApplicationAtItsConnectionLimitDoesNotAffectOthers() {
        Quota first = quotas.connect(new Peer.Named("web", "192.0.2.1"), ResourceLimits.DEFAULT)
                .orElseThrow();
        assertThat(quotas.connect(new Peer.Named("web", "user 33"), ResourceLimits.DEFAULT))
                .contains(first);

        assertThat(quotas.connect(new Peer.Named("web", "192.0.2.2"), ResourceLimits.DEFAULT))
                .isEmpty();
        assertThat(quotas.connect(new Peer.Named("backup", "192.0.2.1"), ResourceLimits.DEFAULT))
                .isPresent();
        assertThat(quotas.connect(new Peer.Named("app-33", "user 33"), ResourceLimits.DEFAULT))
                .isPresent();

        quotas.disconnect(first);
        assertThat(quotas.connect(new Peer.Named("web", "192.0.2.2"), ResourceLimits.DEFAULT))
                .contains(first);
    }

    @Test
    void aRequestThatIsRepeatedOpensOneSession() {
        Quota quota = quotas.connect(new Peer.Named("app-33", "user 33"), ResourceLimits.DEFAULT)
                .orElseThrow();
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
        Quota quota = quotas.connect(new Peer.Named("app-33", "user 33"), ResourceLimits.DEFAULT)
                .orElseThrow();
        assertThat(quota.reserve(ApplicationLimits.MIN_REQUEST_BYTES)).isTrue();
        assertThat(quota.reserve(1)).isFalse();
        quota.release(ApplicationLimits.MIN_REQUEST_BYTES);
        assertThat(quota.reserve(1)).isTrue();
    }

    @Test
    void theLimitsOfAnApplicationReplaceThoseOfTheNodeWhileItIsConnected() {
        Peer web = new Peer.Named("web", "");
        Quota quota = quotas.connect(web, new ResourceLimits(1, 5, 4)).orElseThrow();
        assertThat(quotas.connect(web, new ResourceLimits(1, 5, 4))).isEmpty();
        assertThat(quota.mayOpen(5)).isTrue();
        assertThat(quota.reserve(3 * 1024 * 1024)).isTrue();

        quota.limitTo(ResourceLimits.DEFAULT);
        quota.release(3 * 1024 * 1024);

        assertThat(quota.mayOpen(4)).isFalse();
        assertThat(quota.reserve(ApplicationLimits.MIN_REQUEST_BYTES)).isTrue();
        assertThat(quota.reserve(1)).isFalse();
        assertThat(quotas.connect(web, ResourceLimits.DEFAULT)).contains(quota);
    }
}
