package io.craton.hsm.crypto.random;

import java.util.Arrays;

/**
 * HMAC_DRBG with prediction resistance: it reseeds before every request (SP 800-90A, section 9.3), so a compromised
 * state reveals neither earlier nor later output. Not thread-safe.
 */
final class Generator implements AutoCloseable {
    private static final byte[] NOTHING = {};

    private final TestedEntropy entropy;
    private final HmacDrbg drbg;

    /** The nonce is half a seed: 128 bits (SP 800-90A, section 8.6.7). */
    Generator(EntropySource source, byte[] personalization) {
        this.entropy = new TestedEntropy(source);
        byte[] nonce = Arrays.copyOf(entropy.next(), TestedEntropy.SEED_BYTES / 2);
        this.drbg = new HmacDrbg(entropy.next(), nonce, personalization);
    }

    void fill(byte[] target) {
        for (int at = 0; at < target.length; at += HmacDrbg.MAX_REQUEST_BYTES) {
            drbg.reseed(entropy.next(), NOTHING);
            drbg.generate(target, at, Math.min(HmacDrbg.MAX_REQUEST_BYTES, target.length - at));
        }
    }

    @Override
    public void close() {
        drbg.close();
        entropy.close();
    }
}
