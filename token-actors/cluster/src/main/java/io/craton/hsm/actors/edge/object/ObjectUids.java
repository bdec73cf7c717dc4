package io.craton.hsm.actors.edge.object;

import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.CryptoModule;

/**
 * Random unique identifiers for new objects. They are not secret, so they are drawn in batches: each request to the
 * generator reseeds it, which costs far more than the bytes. Thread-safe.
 */
final class ObjectUids {
    private static final int UID_BYTES = 16;
    private static final int BATCH = 32;

    private final CryptoModule crypto;

    /** Guarded by this, like {@code next}. */
    private final byte[] drawn = new byte[BATCH * UID_BYTES];

    private int next = BATCH;

    ObjectUids(CryptoModule crypto) {
        this.crypto = crypto;
    }

    /** @throws IllegalStateException if the module is in the error state */
    synchronized Octets next() {
        if (next == BATCH) {
            crypto.random(drawn);
            next = 0;
        }
        return crypto.pass(() -> Octets.copyOf(drawn, next++ * UID_BYTES, UID_BYTES));
    }
}
