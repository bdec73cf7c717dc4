package io.craton.hsm.ops.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.application.AccessKeys;
import io.craton.hsm.auth.application.IssuedSecret;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.application.ApplicationCodec;
import io.craton.hsm.core.application.ApplicationEvent;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.RegisteredApplication;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.application.SecretKind;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AccessKeyResealingTest {
    private static byte[] key(int seed) {
        byte[] key = new byte[ClusterKey.BYTES];
        Arrays.fill(key, (byte) seed);
        return key;
    }

    private static RegisteredApplication holderOf(IssuedSecret issued) {
        return new RegisteredApplication(
                issued.credential().id(),
                1,
                "",
                Set.of(ApplicationInterface.AWS),
                List.of(issued.credential()),
                List.of(),
                AccessPolicy.NONE,
                ResourceLimits.DEFAULT,
                false,
                new RegisteredApplication.Author("anne", 0));
    }

    @Test
    void everySecretMovesToTheNewClusterKeyInBoundedSteps() throws IOException {
        try (ClusterKey ring = ClusterKey.of(key(1));
                ClusterKey onlyNew = ClusterKey.of(key(2))) {
            Sealer sealer = ring.sealer(Purpose.ACCESS_KEY);
            AccessKeys keys = new AccessKeys(sealer::seal, sealer::open);
            List<IssuedSecret> issued = Stream.generate(() -> keys.issue(new SecureRandom(), Instant.EPOCH))
                    .limit(ApplicationService.MAX_RESEALED + 1)
                    .toList();
            ApplicationRegistry registry = new ApplicationRegistry(
                    1, issued.stream().map(AccessKeyResealingTest::holderOf).toList(), List.of());
            assertThat(ApplicationService.reseal(registry, sealer)).isEmpty();

            var next = ring.seal(key(2));
            assertThat(ring.add(next) && ring.activate(next.id())).isTrue();
            for (int expected : List.of(ApplicationService.MAX_RESEALED, 1, 0)) {
                List<ApplicationEvent> events = ApplicationService.reseal(registry, sealer);
                assertThat(events).hasSize(expected);
                registry = ApplicationCodec.decode(ApplicationCodec.encode(registry.afterAll(events)));
            }

            assertThat(registry.applications().stream()
                            .map(it -> it.generated(SecretKind.ACCESS_KEY).getFirst())
                            .map(it ->
                                    onlyNew.sealer(Purpose.ACCESS_KEY).open(it.verifier(), AccessKeys.context(it.id())))
                            .map(secret -> new String(secret.orElseThrow(), StandardCharsets.US_ASCII)))
                    .isEqualTo(issued.stream().map(IssuedSecret::secret).toList());
        }
    }
}
