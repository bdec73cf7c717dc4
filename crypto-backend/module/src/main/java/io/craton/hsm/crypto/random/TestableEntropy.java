package io.craton.hsm.crypto.random;

/**
 * Raw samples from the entropy source of the process, before health tests, for entropy assessment. These samples never
 * seed a generator. Not thread-safe.
 */
public final class TestableEntropy {
    /** Each sample is one byte. */
    public static final int SAMPLE_BITS = Byte.SIZE;

    /** The name of the source. */
    public static final String NAME = "Linux kernel, getrandom(2)";

    private final EntropySource source = new KernelEntropy();

    /**
     * The parameters of the continuous health tests (SP 800-90B, section 4.4).
     *
     * @param bitsPerSample the assumed entropy of a sample
     * @param falseAlarmBits a source with that entropy fails by chance with probability 2^-falseAlarmBits
     * @param repetitionCutoff the number of consecutive equal samples that fails the repetition count test
     * @param window the window size of the adaptive proportion test, in samples
     * @param proportionCutoff the number of samples equal to the first of a window that fails that test
     * @param startSamples the number of samples that are tested and discarded before the first seed
     */
    public record HealthTests(
            int bitsPerSample,
            int falseAlarmBits,
            int repetitionCutoff,
            int window,
            int proportionCutoff,
            int startSamples) {}

    public static HealthTests healthTests() {
        int entropy = TestedEntropy.BITS_PER_SAMPLE;
        int falseAlarm = TestedEntropy.FALSE_ALARM_BITS;
        return new HealthTests(
                entropy,
                falseAlarm,
                SourceHealth.repetitionCutoff(entropy, falseAlarm),
                SourceHealth.WINDOW,
                SourceHealth.proportionCutoff(SourceHealth.WINDOW, entropy, falseAlarm),
                TestedEntropy.START_SAMPLES);
    }

    /** Fills the whole array with the next samples. */
    public void read(byte[] target) {
        source.read(target);
    }
}
