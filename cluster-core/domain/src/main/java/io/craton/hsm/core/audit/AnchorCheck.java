package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks a node's records against its anchors, which detects a truncated or rewritten log. Records and anchors are both
 * read in order. Not thread-safe.
 */
public final class AnchorCheck {
    private final String node;
    private final Supplier<Optional<Anchor>> anchors;
    private final Consumer<Finding> findings;

    private Optional<Anchor> anchor;
    private CompactRange records = CompactRange.EMPTY;
    private long last;
    private long anchored;

    /** @param anchors supplies the anchors of this node in the order of the cluster's tree, and then empty */
    public AnchorCheck(String node, Supplier<Optional<Anchor>> anchors, Consumer<Finding> findings) {
        this.node = node;
        this.anchors = anchors;
        this.findings = findings;
        this.anchor = anchors.get();
    }

    /** Processes the next record that is present, even after a gap. */
    public void accept(long sequence, Octets hash) {
        last = sequence;
        while (anchor.isPresent() && anchor.get().last() < sequence) {
            // Either its last record is missing, which ChainCheck reports, or it covers records older than these files.
            next();
        }
        if (anchor.isEmpty() || anchor.get().first() > sequence) {
            return;
        }
        records = records.plus(hash);
        Anchor current = anchor.get();
        if (current.last() == sequence) {
            boolean all = records.size() == current.last() - current.first() + 1;
            // If the files begin within this anchor, its head still protects them, through the hash chain.
            if (!hash.equals(current.head()) || (all && !records.root().equals(current.root()))) {
                report(current.first(), current.last(), "different from what the node anchored at " + current.time());
            } else {
                anchored = current.last();
            }
            next();
        }
    }

    private void next() {
        long before = anchor.map(Anchor::last).orElse(0L);
        records = CompactRange.EMPTY;
        anchor = anchors.get();
        anchor.filter(it -> it.first() != before + 1)
                .ifPresent(it -> report(
                        it.first(),
                        it.last(),
                        "anchored at " + it.time() + ", but the previous anchor ends at record " + before));
    }

    /** Call after the last record. */
    public void end() {
        Optional<Anchor> latest = Optional.empty();
        while (anchor.isPresent()) {
            latest = anchor;
            next();
        }
        latest.filter(current -> current.last() > last)
                .ifPresent(current -> report(
                        last + 1, current.last(), "missing at the end; the node anchored them at " + current.time()));
    }

    private void report(long from, long to, String words) {
        findings.accept(new Finding(node, from, to, words));
    }

    /** Whether the records have passed the last anchor. */
    public boolean isPastTheEnd() {
        return anchor.isEmpty() && last > anchored;
    }

    /** The number of the last record that matches its anchor, 0 if none. */
    public long anchored() {
        return anchored;
    }
}
