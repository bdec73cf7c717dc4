package io.craton.hsm.core.object.stateful;

import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A parameter set of XMSS or XMSS^MT (SP 800-208, section 5). XMSS has one layer.
 *
 * @param number the numeric identifier, which is CKA_PARAMETER_SET and begins the public key
 */
public record XmssScheme(int number, TreeHash hash, int totalHeight, int layers) implements StatefulScheme {

    /** Each hash chain signs four bits. */
    public static final int CHAIN_STEPS = 15;

    private static final int CHECKSUM_CHAINS = 3;
    private static final List<XmssScheme> ALL = all();

    /** The sets of each hash function have consecutive numbers. */
    private static List<XmssScheme> all() {
        int[] firstOfXmss = {0x01, 0x0d, 0x10, 0x13};
        int[] firstOfMultiTree = {0x01, 0x21, 0x29, 0x31};
        int[] heights = {10, 16, 20};
        int[][] multiTrees = {{20, 2}, {20, 4}, {40, 2}, {40, 4}, {40, 8}, {60, 3}, {60, 6}, {60, 12}};
        List<XmssScheme> all = new ArrayList<>();
        for (TreeHash hash : TreeHash.values()) {
            for (int i = 0; i < heights.length; i++) {
                all.add(new XmssScheme(firstOfXmss[hash.position()] + i, hash, heights[i], 1));
            }
            for (int i = 0; i < multiTrees.length; i++) {
                all.add(new XmssScheme(
                        firstOfMultiTree[hash.position()] + i, hash, multiTrees[i][0], multiTrees[i][1]));
            }
        }
        return List.copyOf(all);
    }

    public static Optional<XmssScheme> of(KeyType type, long number) {
        return ALL.stream()
                .filter(set -> set.keyType() == type && set.number == number)
                .findFirst();
    }

    static Optional<XmssScheme> named(KeyType type, String name) {
        return ALL.stream()
                .filter(set -> set.keyType() == type && set.name().equalsIgnoreCase(name))
                .findFirst();
    }

    @Override
    public KeyType keyType() {
        return layers == 1 ? KeyType.XMSS : KeyType.XMSSMT;
    }

    @Override
    public List<Integer> heights() {
        return Collections.nCopies(layers, totalHeight / layers);
    }

    /** The number of hash chains of a one-time key: len in RFC 8391, section 3.1.1. */
    public int chains() {
        return 2 * hash.bytes() + CHECKSUM_CHAINS;
    }

    /** The length of the index at the start of a signature (RFC 8391, sections 4.1.8 and 4.2.3). */
    public int indexBytes() {
        return layers == 1 ? Integer.BYTES : Math.ceilDiv(totalHeight, Byte.SIZE);
    }

    /** The length of a public key: the number, the root and the public seed. */
    public int publicBytes() {
        return Integer.BYTES + 2 * hash.bytes();
    }

    /** A step of a chain takes three hashes. Its secret and its share of the L-tree take five more. */
    @Override
    public long leafCost(int level) {
        return (long) chains() * (3 * CHAIN_STEPS + 5) * hash.cost(2);
    }

    @Override
    public int signatureBytes() {
        return indexBytes() + hash.bytes() * (1 + layers * chains() + totalHeight);
    }

    @Override
    public Attributes attributes() {
        return Attributes.builder().put(AttributeType.PARAMETER_SET, number).build();
    }

    @Override
    public String name() {
        return keyType() + (hash.isShake() ? "-SHAKE256_" : "-SHA2_") + totalHeight + (layers == 1 ? "" : "/" + layers)
                + "_" + hash.bytes() * Byte.SIZE;
    }
}
