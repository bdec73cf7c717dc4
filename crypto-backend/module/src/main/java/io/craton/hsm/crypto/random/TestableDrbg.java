package io.craton.hsm.crypto.random;

/**
 * The production HMAC_DRBG code with tester-supplied entropy, for known-answer testing (SP 800-90A, section 11.3). Its
 * output is never used as random bytes. Not thread-safe.
 */
public final class TestableDrbg implements AutoCloseable {
    private final HmacDrbg drbg;

    public TestableDrbg(byte[] entropy, byte[] nonce, byte[] personalization) {
        this.drbg = new HmacDrbg(entropy, nonce, personalization);
    }

    public void reseed(byte[] entropy, byte[] additional) {
        drbg.reseed(entropy, additional);
    }

    /** @throws IllegalArgumentException above the request limit of 65536 bytes */
    public byte[] generate(int bytes, byte[] additional) {
        if (bytes > HmacDrbg.MAX_REQUEST_BYTES) {
            throw new IllegalArgumentException(bytes + " bytes exceed the limit of one request");
        }
        byte[] target = new byte[bytes];
        drbg.generate(target, 0, bytes, additional);
        return target;
    }

    @Override
    public void close() {
        drbg.close();
    }
}
