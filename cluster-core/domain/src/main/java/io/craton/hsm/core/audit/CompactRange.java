package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of a Merkle tree (RFC 6962, section 2.1) that is needed to append leaves: the roots of its largest complete
 * subtrees, from left to right. Immutable.
 *
 * @param size the number of leaves
 * @param roots one for each bit that is set in {@code size}, the highest first
 */
public record CompactRange(long size, List<Octets> roots) {
    public static final CompactRange EMPTY = new CompactRange(0, List.of());

    public CompactRange {
        roots = List.copyOf(roots);
        if (size < 0 || roots.size() != Long.bitCount(size)) {
            throw new IllegalArgumentException(roots.size() + " roots for " + size + " leaves");
        }
        if (roots.stream().anyMatch(root -> root.length() != MerkleHash.BYTES)) {
            throw new IllegalArgumentException("a root has the wrong length");
        }
    }

    /** Appends a leaf, given by its hash. */
    public CompactRange plus(Octets leaf) {
        return plusAll(List.of(leaf));
    }

    /** Appends leaves, given by their hashes. */
    public CompactRange plusAll(List<Octets> leaves) {
        List<Octets> next = new ArrayList<>(roots);
        long count = size;
        for (Octets leaf : leaves) {
            Octets last = leaf;
            for (long complete = count++; (complete & 1) == 1; complete >>>= 1) {
                last = MerkleHash.ofNode(next.removeLast(), last);
            }
            next.add(last);
        }
        return new CompactRange(count, next);
    }

    /** The hash of the whole tree. */
    public Octets root() {
        if (roots.isEmpty()) {
            return MerkleHash.ofNothing();
        }
        Octets root = roots.getLast();
        for (int i = roots.size() - 2; i >= 0; i--) {
            root = MerkleHash.ofNode(roots.get(i), root);
        }
        return root;
    }
}
