package io.craton.hsm.crypto.random;

import io.craton.hsm.crypto.memory.BorrowedKey;
import io.craton.hsm.crypto.memory.Secrets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;

/**
 * HMAC_DRBG with SHA-256 (SP 800-90A, section 10.1.2) at a security strength of 256 bits. The caller supplies the
 * entropy. Not thread-safe.
 */
final class HmacDrbg implements AutoCloseable {
    /** The maximum output per request: 2^19 bits (SP 800-90A, table 2). */
    static final int MAX_REQUEST_BYTES = 1 << 16;

    /** The maximum number of requests between reseeds (SP 800-90A, table 2). */
    static final long MAX_REQUESTS = 1L << 48;

    private static final int BLOCK_BYTES = 32;
    private static final String HMAC = "HmacSHA256";
    private static final byte[] NOTHING = {};

    /** Holds the only copy of the state's key. */
    private final Mac mac;

    private final long maxRequests;
    private byte[] value = new byte[BLOCK_BYTES];
    private byte[] next = new byte[BLOCK_BYTES];
    private long requests;

    HmacDrbg(byte[] entropy, byte[] nonce, byte[] personalization) {
        this(entropy, nonce, personalization, MAX_REQUESTS);
    }

    HmacDrbg(byte[] entropy, byte[] nonce, byte[] personalization, long maxRequests) {
        this.maxRequests = maxRequests;
        try {
            this.mac = Mac.getInstance(HMAC, "SunJCE");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK has no HMAC", e);
        }
        useKey(new byte[BLOCK_BYTES]);
        Arrays.fill(value, (byte) 1);
        update(entropy, nonce, personalization);
    }

    private void useKey(byte[] key) {
        try {
            mac.init(new BorrowedKey(HMAC, key));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the provider rejected a valid key", e);
        } finally {
            Secrets.wipe(key);
        }
    }

    /** HMAC_DRBG_Update (SP 800-90A, section 10.1.2.2). */
    private void update(byte[]... provided) {
        mix(0, provided);
        if (Arrays.stream(provided).anyMatch(part -> part.length > 0)) {
            mix(1, provided);
        }
    }

    private void mix(int round, byte[]... provided) {
        mac.update(value);
        mac.update((byte) round);
        for (byte[] part : provided) {
            mac.update(part);
        }
        useKey(mac.doFinal());
        step();
    }

    /** Computes the next value. The continuous output test checks that it differs from the previous one. */
    private void step() {
        mac.update(value);
        try {
            mac.doFinal(next, 0);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the MAC is longer than its declared length", e);
        }
        if (MessageDigest.isEqual(next, value)) {
            throw new RandomFailureException("HMAC_DRBG returned the same block twice");
        }
        byte[] previous = value;
        value = next;
        next = previous;
    }

    void reseed(byte[] entropy, byte[] additional) {
        update(entropy, additional);
        requests = 0;
    }

    void generate(byte[] target, int offset, int length) {
        generate(target, offset, length, NOTHING);
    }

    /** Generates at most {@link #MAX_REQUEST_BYTES}. Throws IllegalStateException if a reseed is due. */
    void generate(byte[] target, int offset, int length, byte[] additional) {
        if (length > MAX_REQUEST_BYTES) {
            throw new IllegalArgumentException(length + " bytes exceed the limit of one request");
        }
        if (requests >= maxRequests) {
            throw new IllegalStateException("the generator must be reseeded");
        }
        if (additional.length > 0) {
            update(additional);
        }
        for (int done = 0; done < length; done += BLOCK_BYTES) {
            step();
            System.arraycopy(value, 0, target, offset + done, Math.min(BLOCK_BYTES, length - done));
        }
        update(additional);
        // The spare buffer still holds the last output block.
        Secrets.wipe(next);
        requests++;
    }

    /** Overwrites the state (SP 800-90A, section 9.4). Further output would be predictable, so requests are refused. */
    @Override
    public void close() {
        requests = Long.MAX_VALUE;
        useKey(new byte[BLOCK_BYTES]);
        Secrets.wipe(value);
        Secrets.wipe(next);
    }
}
