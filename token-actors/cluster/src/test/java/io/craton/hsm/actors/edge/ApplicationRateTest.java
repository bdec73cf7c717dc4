package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rate limits of an application. A call without time is never delayed, so it shows whether the bucket is empty. */
@ExtendWith(FakeCluster.Shared.class)
class ApplicationRateTest {
    private final FakeCluster cluster;
    private final GrantedApplication app;
    private final ObjectHandle key;

    ApplicationRateTest(FakeCluster cluster) {
        this.cluster = cluster;
        this.app = new GrantedApplication(cluster, "n2");
        this.key = app.key("@own");
    }

    @Test
    void delaysCallsBeyondTheRate() {
        app.grant(new Rates(20, Rates.NO_LIMIT), "label=@own");
        long start = System.nanoTime();

        for (int i = 0; i < 30; i++) {
            done(app.ask(app.mac(key)));
        }

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(500));
    }

    @Test
    void refusesACallThatCannotWaitAndLimitsSignaturesApartFromOtherOperations() {
        app.grant(new Rates(1, Rates.NO_LIMIT), "label=@own");
        HsmRequest<byte[]> random = new HsmRequest.GenerateRandom(app.session, 8);

        await().atMost(Duration.ofSeconds(60))
                .pollInSameThread()
                .until(() -> denial(app.mac(key)).equals(Optional.of(Denial.SIGNATURE_RATE_EXCEEDED)));
        assertThat(denial(random)).isEmpty();

        app.grant(new Rates(Rates.NO_LIMIT, 1), "label=@own");
        assertThat(denial(app.mac(key))).isEmpty();
        await().atMost(Duration.ofSeconds(60))
                .pollInSameThread()
                .until(() -> denial(random).equals(Optional.of(Denial.OPERATION_RATE_EXCEEDED)));
        assertThat(counts("n2").throttled()).isEqualTo(2);
        assertThat(counts("n2").denied()).isZero();
    }

    /** The second process calls less often than the limit allows, so only the first one can have emptied its bucket. */
    @Test
    void sharesTheLimitBetweenNodes() {
        Rates rates = new Rates(Rates.NO_LIMIT, 10);
        app.grant(rates, "label=@own");
        TestApplication second = new TestApplication(cluster, "n3");
        SessionHandle session = second.open(app.slot);
        second.restrict(app.name, new AccessPolicy(AccessPolicy.UNRESTRICTED.grants(), rates));

        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(150))
                .pollInSameThread()
                .until(() -> {
                    boolean isLimited = second.at()
                            .ask(second.call(Duration.ZERO), new HsmRequest.GenerateRandom(session, 8))
                            .isRefused(Fault.DEVICE_MEMORY);
                    for (int i = 0; i < 10; i++) {
                        denial(new HsmRequest.GenerateRandom(app.session, 8));
                    }
                    return isLimited;
                });
    }

    private Optional<Denial> denial(HsmRequest<?> request) {
        Call call = app.client.call(Duration.ZERO);
        return Denial.of(app.client.at().ask(call, request));
    }

    private ApplicationCounts counts(String node) {
        return cluster.traffic(node).counts().stream()
                .filter(counts -> counts.name().equals(app.name))
                .findFirst()
                .orElseThrow();
    }
}
