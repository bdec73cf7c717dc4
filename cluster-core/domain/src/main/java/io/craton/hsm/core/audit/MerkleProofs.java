package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Verifies the proofs of a {@link MerkleProofBuilder} (RFC 9162, sections 2.1.3.2 and 2.1.4.2). Stateless. */
public final class MerkleProofs {
    private MerkleProofs() {}

    /**
     * The root of a tree of {@code size} leaves with {@code leaf} at {@code index}. Empty if the path has the wrong
     * length.
     */
    public static Optional<Octets> rootOf(Octets leaf, long index, long size, List<Octets> path) {
        if (index < 0 || index >= size) {
            return Optional.empty();
        }
        long at = index;
        long last = size - 1;
        Octets root = leaf;
        for (Octets sibling : path) {
            if (last == 0) {
                return Optional.empty();
            }
            if ((at & 1) == 1 || at == last) {
                root = MerkleHash.ofNode(sibling, root);
                while ((at & 1) == 0 && at != 0) {
                    at >>>= 1;
                    last >>>= 1;
                }
            } else {
                root = MerkleHash.ofNode(root, sibling);
            }
            at >>>= 1;
            last >>>= 1;
        }
        return last == 0 ? Optional.of(root) : Optional.empty();
    }

    /**
     * Verifies a consistency proof: the tree of {@code size} leaves with root {@code from} is a prefix of the tree of
     * {@code nextSize} leaves with root {@code to}.
     */
    public static boolean isGrowth(long size, Octets from, long nextSize, Octets to, List<Octets> path) {
        if (size < 1 || size > nextSize) {
            return false;
        }
        if (size == nextSize) {
            return path.isEmpty() && from.equals(to);
        }
        if (path.isEmpty()) {
            return false;
        }
        Iterator<Octets> rest = path.iterator();
        // If the old tree is complete, its root is not in the path, because the verifier has it.
        Octets before = Long.bitCount(size) == 1 ? from : rest.next();
        Octets after = before;
        long at = size - 1;
        long last = nextSize - 1;
        while ((at & 1) == 1) {
            at >>>= 1;
            last >>>= 1;
        }
        while (rest.hasNext()) {
            Octets sibling = rest.next();
            if (last == 0) {
                return false;
            }
            if ((at & 1) == 1 || at == last) {
                before = MerkleHash.ofNode(sibling, before);
                after = MerkleHash.ofNode(sibling, after);
                while ((at & 1) == 0 && at != 0) {
                    at >>>= 1;
                    last >>>= 1;
                }
            } else {
                after = MerkleHash.ofNode(after, sibling);
            }
            at >>>= 1;
            last >>>= 1;
        }
        return last == 0 && before.equals(from) && after.equals(to);
    }
}
