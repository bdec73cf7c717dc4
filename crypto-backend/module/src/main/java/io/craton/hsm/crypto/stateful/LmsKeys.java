package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.object.stateful.LmsLevel;
import io.craton.hsm.crypto.memory.Secrets;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The LM-OTS keys of one LMS tree (RFC 8554, sections 4 and 5), derived from a seed as in appendix A. The randomiser of
 * a signature and the tree below a leaf are derived in the same way, with the chain numbers of the RFC's test cases. So
 * a leaf that signs a tree creates the same signature on every node.
 */
final class LmsKeys implements OneTimeKeys {

    private static final int D_PBLC = 0x8080;
    private static final int D_MESG = 0x8181;
    private static final int D_LEAF = 0x8282;
    private static final int D_INTR = 0x8383;
    private static final int RANDOMISER = 0xfffd;
    private static final int CHILD_SEED = 0xfffe;
    private static final int CHILD_IDENTIFIER = 0xffff;
    private static final byte FROM_SEED = (byte) 0xff;

    // The positions in the input of a chain step: I, q, the chain number, the step and the value.
    private static final int NUMBER_AT = LmsLevel.IDENTIFIER_BYTES;
    private static final int CHAIN_AT = NUMBER_AT + Integer.BYTES;
    private static final int STEP_AT = CHAIN_AT + Short.BYTES;
    private static final int VALUE_AT = STEP_AT + 1;

    private final LmsLevel level;
    private final byte[] seed;
    private final byte[] input;
    private final ByteBuffer fields;
    private final TreeDigest digest;
    private final TreeDigest chainEnds;

    /** Takes ownership of {@code seed}. */
    LmsKeys(LmsLevel level, byte[] identifier, byte[] seed) {
        this.level = level;
        this.seed = seed;
        this.input = new byte[VALUE_AT + seed.length];
        this.fields = ByteBuffer.wrap(input).put(identifier, 0, LmsLevel.IDENTIFIER_BYTES);
        this.digest = new TreeDigest(level.hash());
        this.chainEnds = new TreeDigest(level.hash());
    }

    @Override
    public int height() {
        return level.height();
    }

    /** Begins a hash with I, a leaf or node number, and a domain separator. */
    private TreeDigest begin(TreeDigest hash, int number, int domain) {
        fields.putInt(NUMBER_AT, number).putShort(CHAIN_AT, (short) domain);
        return hash.add(input, 0, STEP_AT);
    }

    /** Leaves the value of a chain after {@code steps} steps in {@link #input}. */
    private void walk(int leaf, int chain, int steps) {
        fields.putInt(NUMBER_AT, leaf)
                .putShort(CHAIN_AT, (short) chain)
                .put(STEP_AT, FROM_SEED)
                .put(VALUE_AT, seed);
        digest.add(input).finish(input, VALUE_AT);
        for (int step = 0; step < steps; step++) {
            input[STEP_AT] = (byte) step;
            digest.add(input).finish(input, VALUE_AT);
        }
    }

    private byte[] derive(int leaf, int purpose) {
        walk(leaf, purpose, 0);
        return Arrays.copyOfRange(input, VALUE_AT, input.length);
    }

    @Override
    public byte[] leaf(int index) {
        begin(chainEnds, index, D_PBLC);
        for (int chain = 0; chain < level.chains(); chain++) {
            walk(index, chain, (1 << level.winternitz()) - 1);
            chainEnds.add(input, VALUE_AT, seed.length);
        }
        return begin(digest, (1 << height()) + index, D_LEAF)
                .add(chainEnds.finish())
                .finish();
    }

    @Override
    public byte[] parent(int height, int index, byte[] left, byte[] right) {
        return begin(digest, (1 << (height() - height)) + index, D_INTR)
                .add(left)
                .add(right)
                .finish();
    }

    /** The keys of the tree that a leaf signs. */
    LmsKeys below(int leaf, LmsLevel next) {
        return new LmsKeys(next, derive(leaf, CHILD_IDENTIFIER), derive(leaf, CHILD_SEED));
    }

    /** Section 5.3. */
    byte[] publicKey(MerkleTree tree) {
        return ByteBuffer.allocate(level.publicBytes())
                .putInt(level.lmsType())
                .putInt(level.lmotsType())
                .put(input, 0, LmsLevel.IDENTIFIER_BYTES)
                .put(tree.root())
                .array();
    }

    /** Writes an LMS signature (algorithm 3 and section 5.4.1). */
    void sign(MerkleTree tree, int leaf, byte[] message, ByteBuffer signature) {
        byte[] randomiser = derive(leaf, RANDOMISER);
        byte[] hash = begin(digest, leaf, D_MESG).add(randomiser).add(message).finish();
        signature.putInt(leaf).putInt(level.lmotsType()).put(randomiser);
        int[] steps = Winternitz.steps(hash, level.winternitz(), level.chains());
        for (int chain = 0; chain < steps.length; chain++) {
            walk(leaf, chain, steps[chain]);
            signature.put(input, VALUE_AT, seed.length);
        }
        signature.putInt(level.lmsType());
        tree.writePath(this, leaf, signature);
    }

    @Override
    public void close() {
        Secrets.wipe(seed);
        Secrets.wipe(input);
        digest.close();
    }
}
