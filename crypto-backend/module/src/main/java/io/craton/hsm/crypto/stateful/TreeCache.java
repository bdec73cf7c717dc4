package io.craton.hsm.crypto.stateful;

import io.craton.hsm.core.Octets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The Merkle trees that were used last. They are public, so they may outlive a lease or a loan of their key.
 * Thread-safe; threads that need the same tree compute it once.
 */
public final class TreeCache {

    /** At most 16 MiB. A key that is in use needs one tree for each of its levels. */
    static final int MAX_TREES = 256;

    /** The tree with this index on a level of a key. Level 0 is the top. */
    record Position(Octets publicKey, int level, long index) {}

    private static final class Entry {
        private @Nullable MerkleTree tree;

        synchronized MerkleTree get(Supplier<MerkleTree> computation) {
            if (tree == null) {
                tree = computation.get();
            }
            return tree;
        }
    }

    /** In the order of use. Guarded by this. */
    private final LinkedHashMap<Position, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

    MerkleTree tree(Position position, OneTimeKeys keys) {
        return entry(position).get(() -> position.level() == 0 ? MerkleTree.of(keys) : computeTwice(keys));
    }

    /**
     * A one-time key of the level above signs the root, on every node. After a hardware fault in one leaf, it would
     * sign a second, different root, and most signatures would still be valid. The top tree needs no such check, because
     * its root is in the public key.
     */
    private static MerkleTree computeTwice(OneTimeKeys keys) {
        MerkleTree tree = MerkleTree.of(keys);
        if (!MessageDigest.isEqual(tree.root(), MerkleTree.of(keys).root())) {
            throw new IllegalStateException("two computations of a Merkle tree have different results");
        }
        return tree;
    }

    void keep(Position position, MerkleTree tree) {
        entry(position).get(() -> tree);
    }

    private synchronized Entry entry(Position position) {
        Entry entry = entries.computeIfAbsent(position, _ -> new Entry());
        if (entries.size() > MAX_TREES) {
            entries.pollFirstEntry();
        }
        return entry;
    }

    synchronized void forget(Octets publicKey) {
        entries.keySet().removeIf(position -> position.publicKey().equals(publicKey));
    }
}
