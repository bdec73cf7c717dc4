package io.craton.hsm.crypto.stateful;

/** The one-time keys of one Merkle tree, and its hash function. Not thread-safe. Closing it wipes its secrets. */
interface OneTimeKeys extends AutoCloseable {

    int height();

    /** The hash of the public one-time key with this index. */
    byte[] leaf(int index);

    /**
     * The node above two nodes.
     *
     * @param height of the result; leaves have height 0
     * @param index of the result among the nodes of its height
     */
    byte[] parent(int height, int index, byte[] left, byte[] right);

    @Override
    void close();
}
