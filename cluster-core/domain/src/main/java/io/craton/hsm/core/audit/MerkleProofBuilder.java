package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a Merkle proof in one pass over the leaves (RFC 6962, sections 2.1.1 and 2.1.2). It stores only the subtrees
 * that are in the proof, not the leaves. Not thread-safe.
 */
public final class MerkleProofBuilder {
    /** The subtree of the leaves from {@code from} (inclusive) to {@code to} (exclusive). */
    private record Subtree(long from, long to) {}

    private final List<Subtree> subtrees = new ArrayList<>();
    private final List<CompactRange> ranges = new ArrayList<>();
    private final long size;
    private long passed;

    private MerkleProofBuilder(long size) {
        this.size = size;
    }

    /** Proves that the leaf at {@code index} is in the tree of {@code size} leaves. */
    public static MerkleProofBuilder ofInclusion(long index, long size) {
        if (index < 0 || index >= size) {
            throw new IllegalArgumentException("leaf " + index + " of " + size);
        }
        MerkleProofBuilder maker = new MerkleProofBuilder(size);
        maker.addPath(index, 0, size);
        return maker;
    }

    /** Proves that the tree of {@code before} leaves is a prefix of the tree of {@code size} leaves. */
    public static MerkleProofBuilder ofGrowth(long before, long size) {
        if (before < 1 || before > size) {
            throw new IllegalArgumentException("from " + before + " leaves to " + size);
        }
        MerkleProofBuilder maker = new MerkleProofBuilder(size);
        maker.addGrowth(before, 0, size, true);
        return maker;
    }

    private void addPath(long index, long from, long to) {
        if (to - from == 1) {
            return;
        }
        long middle = middle(from, to);
        if (index < middle) {
            addPath(index, from, middle);
            add(middle, to);
        } else {
            addPath(index, middle, to);
            add(from, middle);
        }
    }

    /** @param known whether the verifier already has the hash of this part of the old tree */
    private void addGrowth(long before, long from, long to, boolean known) {
        if (before == to) {
            if (!known) {
                add(from, to);
            }
            return;
        }
        long middle = middle(from, to);
        if (before <= middle) {
            addGrowth(before, from, middle, known);
            add(middle, to);
        } else {
            addGrowth(before, middle, to, false);
            add(from, middle);
        }
    }

    /** The size of the left subtree is the largest power of two below the total. */
    private static long middle(long from, long to) {
        return from + Long.highestOneBit(to - from - 1);
    }

    private void add(long from, long to) {
        subtrees.add(new Subtree(from, to));
        ranges.add(CompactRange.EMPTY);
    }

    /**
     * Starts after the leaves of {@code omitted}, which are not available. Call this before the first leaf.
     *
     * @throws IllegalStateException if the proof needs any of these leaves
     */
    public void skip(CompactRange omitted) {
        passed = omitted.size();
        for (int i = 0; i < subtrees.size(); i++) {
            Subtree subtree = subtrees.get(i);
            if (subtree.from() < passed) {
                ranges.set(i, part(omitted, subtree.from(), Math.min(subtree.to(), passed)));
            }
        }
    }

    /** The roots of {@code range} that together cover exactly the leaves from {@code from} to {@code to}. */
    private static CompactRange part(CompactRange range, long from, long to) {
        List<Octets> roots = new ArrayList<>();
        long covered = 0;
        long start = 0;
        for (Octets root : range.roots()) {
            long leaves = Long.highestOneBit(range.size() - start);
            if (from <= start && start + leaves <= to) {
                roots.add(root);
                covered += leaves;
            }
            start += leaves;
        }
        if (covered != to - from) {
            throw new IllegalStateException("the first " + range.size() + " leaves are needed");
        }
        return new CompactRange(covered, roots);
    }

    /** Processes the hash of the next leaf. */
    public void accept(Octets leaf) {
        for (int i = 0; i < subtrees.size(); i++) {
            if (subtrees.get(i).from() <= passed && passed < subtrees.get(i).to()) {
                ranges.set(i, ranges.get(i).plus(leaf));
            }
        }
        passed++;
    }

    /**
     * Returns the proof. Leaves beyond the size of the tree are ignored.
     *
     * @throws IllegalStateException if there were too few leaves
     */
    public List<Octets> path() {
        if (passed < size) {
            throw new IllegalStateException(passed + " of " + size + " leaves");
        }
        return ranges.stream().map(CompactRange::root).toList();
    }
}
