package io.craton.hsm.crypto.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceHealthTest {
    private static final long SEED = 20_261_220;

    private final SourceHealth health = new SourceHealth(4, 40);

    /** The first two are examples of SP 800-90B, section 4.4.2. */
    @ParameterizedTest
    @CsvSource({
        "1024, 1, 20, 21, 589",
        "1024, 0.2, 20, 101, 941",
        "512, 1, 30, 31, 325",
        "512, 4, 40, 11, 78",
        "512, 8, 40, 6, 19"
    })
    void computesItsCutoffsFromTheStatedEntropy(
            int window, double entropyBits, int falseAlarmBits, int repetitions, int proportion) {
        assertThat(SourceHealth.repetitionCutoff(entropyBits, falseAlarmBits)).isEqualTo(repetitions);
        assertThat(SourceHealth.proportionCutoff(window, entropyBits, falseAlarmBits))
                .isEqualTo(proportion);
    }

    @Test
    void findsASourceThatIsStuckAtTheCutoffAndNotBefore() {
        health.test(new byte[10]);
        assertThatThrownBy(() -> health.test(new byte[1]))
                .isInstanceOf(RandomFailureException.class)
                .hasMessageContaining("repetition count");
    }

    @Test
    void findsASourceThatPrefersOneValueAtTheCutoffAndNotBefore() {
        byte[] samples = new byte[2 * 77];
        for (int i = 1; i < samples.length; i += 2) {
            samples[i] = (byte) (1 + i % 100);
        }
        health.test(samples);
        assertThatThrownBy(() -> health.test(new byte[1]))
                .isInstanceOf(RandomFailureException.class)
                .hasMessageContaining("adaptive proportion");
    }

    @Test
    void acceptsTenMillionGoodSamples() {
        Random random = new Random(SEED);
        byte[] samples = new byte[10_000_000];
        random.nextBytes(samples);
        assertThatCode(() -> health.test(samples)).doesNotThrowAnyException();
    }
}
