package io.craton.hsm.crypto.random;

import io.craton.hsm.crypto.memory.Secrets;
import java.security.MessageDigest;

/** Provides seeds from a continuously tested entropy source. Not thread-safe. */
final class TestedEntropy implements AutoCloseable {
    /**
     * Half the entropy that the kernel provides. This avoids false alarms over years of operation, but doubles the seed
     * length.
     */
    static final int BITS_PER_SAMPLE = 4;

    static final int FALSE_ALARM_BITS = 40;

    /** Tested and discarded before the first seed (SP 800-90B, section 4.3). */
    static final int START_SAMPLES = 1024;

    /** 256 bits of entropy. */
    static final int SEED_BYTES = 256 / BITS_PER_SAMPLE;

    private final EntropySource source;
    private final SourceHealth health = new SourceHealth(BITS_PER_SAMPLE, FALSE_ALARM_BITS);
    private final byte[] seed = new byte[SEED_BYTES];
    private final byte[] previous = new byte[SEED_BYTES];

    TestedEntropy(EntropySource source) {
        this.source = source;
        byte[] first = new byte[START_SAMPLES];
        source.read(first);
        health.test(first);
        System.arraycopy(first, 0, previous, 0, SEED_BYTES);
    }

    /** The next seed. It is valid until the next call and always differs from the previous one. */
    byte[] next() {
        source.read(seed);
        health.test(seed);
        if (MessageDigest.isEqual(seed, previous)) {
            throw new RandomFailureException("the entropy source returned the same bytes twice");
        }
        System.arraycopy(seed, 0, previous, 0, SEED_BYTES);
        return seed;
    }

    @Override
    public void close() {
        Secrets.wipe(seed);
        Secrets.wipe(previous);
    }
}
