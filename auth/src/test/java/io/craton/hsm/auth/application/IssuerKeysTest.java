package io.craton.hsm.auth.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import io.craton.hsm.core.application.JwtIssuer;
import io.craton.hsm.core.outbound.SlowPeer;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class IssuerKeysTest {
    @Test
    void givesUpOnASlowIssuer() throws Exception {
        String authorities = Files.readString(SlowPeer.files().authorities());
        SlowPeer.assertGivesUp(SlowPeer.HTTP, peer -> {
            CompletableFuture<String> warning = new CompletableFuture<>();
            IssuerKeys keys = new IssuerKeys(
                    new JwtIssuer("ci", peer.url().toString(), "hsm", "", "", authorities, 1),
                    InstantSource.system(),
                    warning::complete,
                    SlowPeer.LIMIT);

            assertThat(keys.candidates(new JWSHeader(JWSAlgorithm.ES256))).isEmpty();
            assertThat(warning.join()).contains("no answer within 300 ms");
        });
    }
}
