package io.craton.hsm.core.limit;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.limit.SharedBlock.Grant;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SharedBlockTest {
    private static final Octets KEY = Octets.ofHex("ff".repeat(16));
    private static final Octets OTHER = Octets.ofHex("01".repeat(16));

    @Test
    void givesEachKeyTheSizeOfTheBlockAndNoMore() {
        SharedBlock block = new SharedBlock(256, List.of());

        List<Grant> grants = Stream.generate(() -> block.take(KEY)).limit(257).toList();

        assertThat(grants.subList(0, 192)).containsOnly(Grant.GRANTED);
        assertThat(grants.subList(192, 256)).containsOnly(Grant.RUNNING_LOW);
        assertThat(grants.getLast()).isEqualTo(Grant.DENIED);
        assertThat(block.take(OTHER)).isEqualTo(Grant.GRANTED);
        assertThat(block.needsReplacement()).isFalse();
    }

    @Test
    void givesNothingToExhaustedKeys() {
        assertThat(new SharedBlock(256, Collections.singleton(KEY)).take(KEY)).isEqualTo(Grant.DENIED);
    }

    @Test
    void servesFourMillionKeysThatEncryptOnce() {
        SharedBlock block = new SharedBlock(256, List.of());
        RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(7);
        int granted = 0;
        while (!block.needsReplacement()) {
            byte[] fingerprint = new byte[16];
            random.nextBytes(fingerprint);
            granted += block.take(Octets.wrap(fingerprint)) == Grant.GRANTED ? 1 : 0;
        }

        assertThat(granted).isEqualTo(SharedBlock.COUNTERS * 64);
    }
}
