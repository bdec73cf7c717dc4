package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.stateful.HssScheme;
import io.craton.hsm.core.object.stateful.LmsLevel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** HSS (RFC 8554, section 6). The secret is the SEED of the top tree, and the public seed is its identifier I. */
record HssHypertree(HssScheme scheme) implements Hypertree {

    private static final int IDENTIFIER_AT = 3 * Integer.BYTES;

    @Override
    public int secretBytes() {
        return scheme.hash().bytes();
    }

    @Override
    public int publicSeedBytes() {
        return LmsLevel.IDENTIFIER_BYTES;
    }

    @Override
    public byte[] publicSeed(Octets publicKey) {
        return Arrays.copyOfRange(publicKey.toByteArray(), IDENTIFIER_AT, IDENTIFIER_AT + publicSeedBytes());
    }

    @Override
    public Octets publicKey(byte[] publicSeed, byte[] root) {
        LmsLevel top = scheme.levels().getFirst();
        return Octets.wrap(ByteBuffer.allocate(Integer.BYTES + top.publicBytes())
                .putInt(scheme.levels().size())
                .putInt(top.lmsType())
                .putInt(top.lmotsType())
                .put(publicSeed)
                .put(root)
                .array());
    }

    @Override
    public LmsKeys top(byte[] secret, byte[] publicSeed) {
        return new LmsKeys(scheme.levels().getFirst(), publicSeed, secret.clone());
    }

    @Override
    public byte[] sign(byte[] secret, Octets publicKey, TreeCache trees, long index, byte[] message) {
        int last = scheme.levels().size() - 1;
        ByteBuffer signature = ByteBuffer.allocate(scheme.signatureBytes()).putInt(last);
        List<LmsKeys> opened = new ArrayList<>(List.of(top(secret, publicSeed(publicKey))));
        try {
            MerkleTree tree = trees.tree(new TreeCache.Position(publicKey, 0, 0), opened.getLast());
            int heightBelow = scheme.totalHeight();
            for (int level = 1; level <= last; level++) {
                LmsKeys upper = opened.getLast();
                heightBelow -= upper.height();
                long treeIndex = index >> heightBelow;
                int leaf = leafOf(treeIndex, upper);
                LmsKeys lower = upper.below(leaf, scheme.levels().get(level));
                opened.add(lower);
                MerkleTree lowerTree = trees.tree(new TreeCache.Position(publicKey, level, treeIndex), lower);
                byte[] lowerKey = lower.publicKey(lowerTree);
                upper.sign(tree, leaf, lowerKey, signature);
                signature.put(lowerKey);
                tree = lowerTree;
            }
            opened.getLast().sign(tree, leafOf(index, opened.getLast()), message, signature);
            return signature.array();
        } finally {
            opened.forEach(LmsKeys::close);
        }
    }

    private static int leafOf(long indexOnLevel, LmsKeys keys) {
        return (int) (indexOnLevel % (1 << keys.height()));
    }
}
