package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node's log record by record and reports missing, changed and reordered records. It stores only the latest
 * hash and the gaps. A truncated or completely rewritten tail can be detected only by {@link AnchorCheck}. Not
 * thread-safe.
 */
public final class ChainCheck {
    /** Maximum number of remembered gaps. Beyond it, a record that is out of order is also reported as missing. */
    private static final int MAX_GAPS = 10_000;

    private final String node;
    private final AnchorCheck anchors;
    private final Consumer<Finding> findings;

    /** The gaps, as a map from the first missing record to the last. */
    private final TreeMap<Long, Long> gaps = new TreeMap<>();

    private long first;
    private long last;
    private @Nullable Octets lastHash;
    private long records;

    /** @param anchors receives every record that is in order */
    public ChainCheck(String node, AnchorCheck anchors, Consumer<Finding> findings) {
        this.node = node;
        this.anchors = anchors;
        this.findings = findings;
    }

    /** Processes the next line of the log, without its line terminator. */
    public void accept(byte[] line) {
        ChainLink link;
        try {
            link = ChainLink.of(line);
        } catch (CorruptRecordException e) {
            report(last + 1, last + 1, "the line at this position is not a record");
            return;
        }
        if (!link.node().equals(node)) {
            report(last + 1, last + 1, "record " + link.sequence() + " of " + link.node() + " is in its place");
            return;
        }
        records++;
        if (first == 0) {
            first = link.sequence();
            last = first - 1;
        }
        if (link.sequence() <= last) {
            misplaced(link.sequence());
            return;
        }
        if (link.sequence() > last + 1) {
            if (gaps.size() < MAX_GAPS) {
                gaps.put(last + 1, link.sequence() - 1);
            } else {
                report(last + 1, link.sequence() - 1, "missing");
            }
        } else if (lastHash != null && !lastHash.equals(link.previous())) {
            report(last, last, "this record or the next one was changed");
        }
        last = link.sequence();
        lastHash = MerkleHash.ofLeaf(line);
        anchors.accept(last, lastHash);
    }

    private void misplaced(long sequence) {
        Map.Entry<Long, Long> gap = gaps.floorEntry(sequence);
        if (gap == null || gap.getValue() < sequence) {
            report(sequence, sequence, "duplicated after record " + last);
            return;
        }
        report(sequence, sequence, "out of order, after record " + last);
        if (gaps.size() >= MAX_GAPS) {
            return;
        }
        gaps.remove(gap.getKey());
        if (gap.getKey() < sequence) {
            gaps.put(gap.getKey(), sequence - 1);
        }
        if (sequence < gap.getValue()) {
            gaps.put(sequence + 1, gap.getValue());
        }
    }

    /** Call after the last line. */
    public void end() {
        gaps.forEach((from, to) -> report(from, to, "missing"));
        gaps.clear();
        anchors.end();
    }

    private void report(long from, long to, String words) {
        findings.accept(new Finding(node, from, to, words));
    }

    /** The number of the first record, 0 if there was none. */
    public long first() {
        return first;
    }

    /** The highest record number so far. */
    public long last() {
        return last;
    }

    /** The hash of the {@linkplain #last last} record; empty if there was none. */
    public Optional<Octets> head() {
        return Optional.ofNullable(lastHash);
    }

    /** The number of records so far. */
    public long records() {
        return records;
    }
}
