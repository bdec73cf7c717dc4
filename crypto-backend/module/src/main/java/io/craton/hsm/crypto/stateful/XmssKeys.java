package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.object.stateful.XmssScheme;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The WOTS+ keys of one XMSS tree (RFC 8391, sections 3 and 4), derived as in SP 800-208, section 7.2.1. */
final class XmssKeys implements OneTimeKeys {

    // The prefixes of the keyed hash functions (SP 800-208, section 5).
    private static final int F = 0;
    private static final int H = 1;
    private static final int H_MSG = 2;
    private static final int PRF = 3;
    private static final int PRF_KEYGEN = 4;

    // The types of addresses (RFC 8391, section 2.5).
    private static final int ONE_TIME_KEY = 0;
    private static final int L_TREE = 1;
    private static final int HASH_TREE = 2;

    private static final int ADDRESS_BYTES = 32;
    private static final int TYPE_AT = 12;
    private static final int KEY_AND_MASK_AT = 28;

    private final XmssScheme scheme;
    private final int bytes;
    private final byte[] secret;
    private final byte[] publicSeed;
    private final byte[] prefix;
    private final ByteBuffer address = ByteBuffer.allocate(ADDRESS_BYTES);
    private final byte[] keyAndInput;
    private final TreeDigest digest;

    /**
     * @param secret the seed of the one-time keys and then SK_PRF; the caller keeps ownership
     * @param layer 0 for the trees that sign messages
     */
    XmssKeys(XmssScheme scheme, byte[] secret, byte[] publicSeed, int layer, long tree) {
        this.scheme = scheme;
        this.bytes = scheme.hash().bytes();
        this.secret = secret;
        this.publicSeed = publicSeed;
        this.prefix = new byte[bytes == ADDRESS_BYTES ? bytes : Integer.BYTES];
        this.keyAndInput = new byte[3 * bytes];
        this.digest = new TreeDigest(scheme.hash());
        address.putInt(layer).putLong(tree);
    }

    @Override
    public int height() {
        return scheme.totalHeight() / scheme.layers();
    }

    private TreeDigest begin(int function) {
        prefix[prefix.length - 1] = (byte) function;
        return digest.add(prefix);
    }

    private void select(int type, int key, int chainOrHeight, int stepOrIndex) {
        address.position(TYPE_AT)
                .putInt(type)
                .putInt(key)
                .putInt(chainOrHeight)
                .putInt(stepOrIndex)
                .putInt(0);
    }

    /** Replaces the first {@code count} values by their hash, with the key and the masks of the selected address. */
    private void hashMasked(int function, byte[] values, int count) {
        for (int part = 0; part <= count; part++) {
            address.putInt(KEY_AND_MASK_AT, part);
            begin(PRF).add(publicSeed).add(address.array()).finish(keyAndInput, part * bytes);
        }
        for (int i = 0; i < count * bytes; i++) {
            keyAndInput[bytes + i] ^= values[i];
        }
        begin(function).add(keyAndInput, 0, (1 + count) * bytes).finish(values, 0);
    }

    /** Algorithm 7. */
    private byte[] join(byte[] left, byte[] right) {
        byte[] both = Arrays.copyOf(left, 2 * bytes);
        System.arraycopy(right, 0, both, bytes, bytes);
        hashMasked(H, both, 2);
        return Arrays.copyOf(both, bytes);
    }

    /** The value of a chain after {@code steps} steps from its secret. */
    private byte[] walk(int leaf, int chain, int steps) {
        select(ONE_TIME_KEY, leaf, chain, 0);
        byte[] start = begin(PRF_KEYGEN)
                .add(secret, 0, bytes)
                .add(publicSeed)
                .add(address.array())
                .finish();
        return advance(start, leaf, chain, 0, steps);
    }

    /** Algorithm 2. Overwrites {@code value}. */
    private byte[] advance(byte[] value, int leaf, int chain, int from, int to) {
        for (int step = from; step < to; step++) {
            select(ONE_TIME_KEY, leaf, chain, step);
            hashMasked(F, value, 1);
        }
        return value;
    }

    /** Algorithm 4. */
    @Override
    public byte[] leaf(int index) {
        byte[][] ends = new byte[scheme.chains()][];
        Arrays.setAll(ends, chain -> walk(index, chain, XmssScheme.CHAIN_STEPS));
        return compress(index, ends);
    }

    /** Algorithm 8: the L-tree over the ends of the chains. Overwrites {@code nodes}. */
    private byte[] compress(int index, byte[][] nodes) {
        int height = 0;
        for (int count = nodes.length; count > 1; count = Math.ceilDiv(count, 2)) {
            for (int i = 0; 2 * i < count; i++) {
                select(L_TREE, index, height, i);
                nodes[i] = 2 * i + 1 < count ? join(nodes[2 * i], nodes[2 * i + 1]) : nodes[2 * i];
            }
            height++;
        }
        return nodes[0];
    }

    @Override
    public byte[] parent(int height, int index, byte[] left, byte[] right) {
        select(HASH_TREE, 0, height - 1, index);
        return join(left, right);
    }

    /** Writes the index and the randomiser of a signature, and returns the randomiser (algorithms 12 and 16). */
    byte[] writeHeader(long index, ByteBuffer signature) {
        byte[] randomiser = begin(PRF)
                .add(secret, bytes, bytes)
                .add(bigEndian(index, ADDRESS_BYTES))
                .finish();
        signature.put(bigEndian(index, scheme.indexBytes())).put(randomiser);
        return randomiser;
    }

    byte[] hashMessage(byte[] randomiser, byte[] root, long index, byte[] message) {
        return begin(H_MSG)
                .add(randomiser)
                .add(root)
                .add(bigEndian(index, bytes))
                .add(message)
                .finish();
    }

    private static byte[] bigEndian(long number, int length) {
        byte[] encoded = new byte[length];
        for (int i = 0; i < Math.min(length, Long.BYTES); i++) {
            encoded[length - 1 - i] = (byte) (number >>> (Byte.SIZE * i));
        }
        return encoded;
    }

    /** Writes a one-time signature and its path (algorithm 11). */
    void sign(MerkleTree tree, int leaf, byte[] hash, ByteBuffer signature) {
        int[] steps = steps(hash);
        for (int chain = 0; chain < steps.length; chain++) {
            signature.put(walk(leaf, chain, steps[chain]));
        }
        tree.writePath(this, leaf, signature);
    }

    private int[] steps(byte[] hash) {
        return Winternitz.steps(hash, Integer.bitCount(XmssScheme.CHAIN_STEPS), scheme.chains());
    }

    /** The root to which a one-time signature and its path lead (algorithm 13). Needs no secret. */
    byte[] rootFrom(int leaf, byte[] hash, ByteBuffer signature) {
        int[] steps = steps(hash);
        byte[][] ends = new byte[steps.length][];
        for (int chain = 0; chain < steps.length; chain++) {
            ends[chain] = advance(read(signature), leaf, chain, steps[chain], XmssScheme.CHAIN_STEPS);
        }
        byte[] node = compress(leaf, ends);
        for (int height = 1; height <= height(); height++) {
            byte[] sibling = read(signature);
            boolean isLeft = ((leaf >> (height - 1)) & 1) == 0;
            node = parent(height, leaf >> height, isLeft ? node : sibling, isLeft ? sibling : node);
        }
        return node;
    }

    /** The next hash value of a signature. */
    byte[] read(ByteBuffer signature) {
        byte[] value = new byte[bytes];
        signature.get(value);
        return value;
    }

    @Override
    public void close() {
        Secrets.wipe(keyAndInput);
        digest.close();
    }
}
