package io.craton.hsm.crypto.stateful;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** The upper nodes of a Merkle tree, which are public. Lower nodes are computed again for each path. Immutable. */
final class MerkleTree {

    /** The levels below the root that are kept: at most 2,047 nodes, or 64 KiB. */
    private static final int KEPT_LEVELS = 10;

    /** The height of the lowest nodes that are kept. */
    private final int floor;

    private final int nodeBytes;

    /** The root is node 1, and the children of node r are 2r and 2r + 1. */
    private final byte[] nodes;

    private MerkleTree(int floor, int nodeBytes, byte[] nodes) {
        this.floor = floor;
        this.nodeBytes = nodeBytes;
        this.nodes = nodes;
    }

    /** Computes every leaf, which may take seconds. */
    static MerkleTree of(OneTimeKeys keys) {
        int floor = Math.max(0, keys.height() - KEPT_LEVELS);
        int width = 1 << (keys.height() - floor);
        byte[][] nodes = new byte[2 * width][];
        for (int index = 0; index < width; index++) {
            nodes[width + index] = compute(keys, floor, index);
        }
        for (int number = width - 1; number >= 1; number--) {
            int first = Integer.highestOneBit(number);
            int height = keys.height() - Integer.numberOfTrailingZeros(first);
            nodes[number] = keys.parent(height, number - first, nodes[2 * number], nodes[2 * number + 1]);
        }
        int nodeBytes = nodes[1].length;
        ByteBuffer flat = ByteBuffer.allocate(nodes.length * nodeBytes).position(nodeBytes);
        Arrays.stream(nodes, 1, nodes.length).forEach(flat::put);
        return new MerkleTree(floor, nodeBytes, flat.array());
    }

    private static byte[] compute(OneTimeKeys keys, int height, int index) {
        return height == 0
                ? keys.leaf(index)
                : keys.parent(
                        height, index, compute(keys, height - 1, 2 * index), compute(keys, height - 1, 2 * index + 1));
    }

    byte[] root() {
        return kept(1);
    }

    private byte[] kept(int number) {
        return Arrays.copyOfRange(nodes, number * nodeBytes, (number + 1) * nodeBytes);
    }

    private byte[] sibling(OneTimeKeys keys, int leaf, int height) {
        int index = (leaf >> height) ^ 1;
        return height < floor ? compute(keys, height, index) : kept((1 << (keys.height() - height)) + index);
    }

    /** Writes the authentication path of a leaf, from the bottom. */
    void writePath(OneTimeKeys keys, int leaf, ByteBuffer signature) {
        for (int height = 0; height < keys.height(); height++) {
            signature.put(sibling(keys, leaf, height));
        }
    }

    /** The root that follows from computing the first leaf again and combining it with its path. */
    byte[] rootFromFirstLeaf(OneTimeKeys keys) {
        byte[] node = keys.leaf(0);
        for (int height = 0; height < keys.height(); height++) {
            node = keys.parent(height + 1, 0, node, sibling(keys, 0, height));
        }
        return node;
    }
}
