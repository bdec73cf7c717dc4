package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Sha256;
import java.security.MessageDigest;

/**
 * The hashes of a Merkle tree (RFC 6962, section 2.1), with separate prefixes for leaves and inner nodes. Stateless.
 */
public final class MerkleHash {
    /** The length of a hash. */
    public static final int BYTES = 32;

    private static final byte LEAF = 0;
    private static final byte NODE = 1;

    private MerkleHash() {}

    public static Octets ofNothing() {
        return Octets.wrap(Sha256.newDigest().digest());
    }

    public static Octets ofLeaf(byte[] content) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(LEAF);
        return Octets.wrap(digest.digest(content));
    }

    public static Octets ofNode(Octets left, Octets right) {
        byte[] both = new byte[1 + 2 * BYTES];
        both[0] = NODE;
        left.copyTo(both, 1);
        right.copyTo(both, 1 + BYTES);
        return Octets.wrap(Sha256.newDigest().digest(both));
    }
}
