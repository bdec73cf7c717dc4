package io.craton.hsm.crypto.random;

/** A raw entropy source, before health tests. Not thread-safe. */
interface EntropySource {
    /** Fills the whole array, or throws. */
    void read(byte[] target);
}
