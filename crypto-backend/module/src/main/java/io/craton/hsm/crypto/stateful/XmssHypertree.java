package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.object.stateful.XmssScheme;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** XMSS and XMSS^MT (RFC 8391, sections 4.1 and 4.2). The secret is the seed of the one-time keys and then SK_PRF. */
record XmssHypertree(XmssScheme scheme) implements Hypertree {

    @Override
    public int secretBytes() {
        return 2 * scheme.hash().bytes();
    }

    @Override
    public int publicSeedBytes() {
        return scheme.hash().bytes();
    }

    @Override
    public byte[] publicSeed(Octets publicKey) {
        return Arrays.copyOfRange(publicKey.toByteArray(), publicKey.length() - publicSeedBytes(), publicKey.length());
    }

    byte[] root(Octets publicKey) {
        return Arrays.copyOfRange(
                publicKey.toByteArray(),
                Integer.BYTES,
                Integer.BYTES + scheme.hash().bytes());
    }

    @Override
    public Octets publicKey(byte[] publicSeed, byte[] root) {
        return Octets.wrap(ByteBuffer.allocate(scheme.publicBytes())
                .putInt(scheme.number())
                .put(root)
                .put(publicSeed)
                .array());
    }

    @Override
    public XmssKeys top(byte[] secret, byte[] publicSeed) {
        return new XmssKeys(scheme, secret, publicSeed, scheme.layers() - 1, 0);
    }

    @Override
    public byte[] sign(byte[] secret, Octets publicKey, TreeCache trees, long index, byte[] message) {
        ByteBuffer signature = ByteBuffer.allocate(scheme.signatureBytes());
        byte[] publicSeed = publicSeed(publicKey);
        byte[] hash;
        try (XmssKeys keys = top(secret, publicSeed)) {
            hash = keys.hashMessage(keys.writeHeader(index, signature), root(publicKey), index, message);
        }
        int height = scheme.heights().getFirst();
        for (int layer = 0; layer < scheme.layers(); layer++) {
            long indexOnLayer = index >> (layer * height);
            long treeIndex = indexOnLayer >> height;
            try (XmssKeys keys = new XmssKeys(scheme, secret, publicSeed, layer, treeIndex)) {
                MerkleTree tree =
                        trees.tree(new TreeCache.Position(publicKey, scheme.layers() - 1 - layer, treeIndex), keys);
                keys.sign(tree, (int) (indexOnLayer % (1 << height)), hash, signature);
                hash = tree.root();
            }
        }
        return signature.array();
    }
}
