package io.craton.hsm.crypto.random;

/**
 * The continuous health tests for an entropy source with one-byte samples: the repetition count test and the adaptive
 * proportion test (SP 800-90B, section 4.4). Not thread-safe.
 */
final class SourceHealth {
    /** The window size of the adaptive proportion test for a non-binary source (SP 800-90B, section 4.4.2). */
    static final int WINDOW = 512;

    private final int repetitionCutoff;
    private final int proportionCutoff;

    private int last = -1;
    private int repeated;

    private int reference = -1;
    private int seen;
    private int equal;

    /**
     * @param entropyBits the assumed entropy of a sample, above 0 and at most 8
     * @param falseAlarmBits a source with that entropy fails a test with probability 2^-falseAlarmBits
     */
    SourceHealth(double entropyBits, int falseAlarmBits) {
        this.repetitionCutoff = repetitionCutoff(entropyBits, falseAlarmBits);
        this.proportionCutoff = proportionCutoff(WINDOW, entropyBits, falseAlarmBits);
    }

    /** The number of consecutive equal samples that fails the test (SP 800-90B, section 4.4.1). */
    static int repetitionCutoff(double entropyBits, int falseAlarmBits) {
        return 1 + (int) Math.ceil(falseAlarmBits / entropyBits);
    }

    /**
     * The number of samples equal to the first of a window that fails the test: the critical value of the binomial
     * distribution plus one (SP 800-90B, section 4.4.2). The sum starts at the tail, where the terms are smallest.
     */
    static int proportionCutoff(int window, double entropyBits, int falseAlarmBits) {
        double logOne = -entropyBits * Math.log(2);
        double logOther = Math.log1p(-Math.exp(logOne));
        double allowed = Math.pow(2, -falseAlarmBits);
        double logChoices = 0;
        double tail = 0;
        int count = window;
        while (count > 0) {
            tail += Math.exp(logChoices + count * logOne + (window - count) * logOther);
            if (tail > allowed) {
                break;
            }
            logChoices += Math.log(count) - Math.log(window - count + 1.0);
            count--;
        }
        return 1 + count;
    }

    /** Tests the next samples. */
    void test(byte[] samples) {
        for (byte sample : samples) {
            countRepetition(sample);
            countProportion(sample);
        }
    }

    private void countRepetition(byte sample) {
        if (sample != last) {
            last = sample;
            repeated = 1;
        } else if (++repeated >= repetitionCutoff) {
            throw new RandomFailureException("the entropy source failed its repetition count test");
        }
    }

    private void countProportion(byte sample) {
        if (seen == 0) {
            reference = sample;
            equal = 0;
        }
        if (sample == reference && ++equal >= proportionCutoff) {
            throw new RandomFailureException("the entropy source failed its adaptive proportion test");
        }
        seen = (seen + 1) % WINDOW;
    }
}
