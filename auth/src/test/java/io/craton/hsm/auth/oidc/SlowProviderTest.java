package io.craton.hsm.auth.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.HeapSecret;
import io.craton.hsm.auth.oidc.OidcSettings.Claims;
import io.craton.hsm.auth.oidc.OidcSettings.Client;
import io.craton.hsm.auth.oidc.OidcSettings.Timing;
import io.craton.hsm.core.outbound.SlowPeer;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class SlowProviderTest {
    private static OidcProvider provider(SlowPeer peer, Duration limit) throws IOException {
        Timing usual = Timing.DEFAULT;
        return new OidcProvider(
                new OidcSettings(
                        "idp",
                        peer.url(),
                        new Client("hsm", HeapSecret.of("x"), URI.create("https://hsm.example/callback")),
                        SlowPeer.authorities(),
                        new Claims("sub", "groups", List.of()),
                        new Timing(limit, usual.skew(), usual.keyAge(), usual.outage())),
                Clock.systemUTC());
    }

    @Test
    void givesUpOnASlowProvider() throws Exception {
        SlowPeer.assertGivesUp(SlowPeer.HTTP, peer -> {
            try (OidcProvider provider = provider(peer, SlowPeer.LIMIT)) {
                assertThat(provider.check().words()).contains("no answer within 300 ms");
            }
        });
    }

    @Test
    void signInsThatWaitForOneFetchShareItsFailure() throws Exception {
        int callers = 20;
        try (SlowPeer peer = new SlowPeer(SlowPeer.Stall.SILENT, SlowPeer.HTTP);
                OidcProvider provider = provider(peer, SlowPeer.LIMIT);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<Object> signIn = provider::metadata;

            assertThat(threads.invokeAll(Collections.nCopies(callers, signIn)))
                    .allMatch(it -> it.state() == Future.State.FAILED);
            assertThat(peer.connections()).isLessThan(callers / 2);
        }
    }
}
