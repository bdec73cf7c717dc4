package io.craton.hsm.formats.log;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.CompactRange;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Consecutive records of a node's log that are anchored together. Immutable.
 *
 * @param before the hash of the record that precedes the batch
 * @param head the chain head after the last record
 * @param records the Merkle tree of the records
 */
public record Batch(Octets before, ChainHead head, CompactRange records) {
    /** An empty batch that follows {@code head}. */
    public static Batch after(ChainHead head) {
        return new Batch(head.hash(), head, CompactRange.EMPTY);
    }

    /** @param heads the heads after each of the next records; not empty */
    public Batch plus(List<ChainHead> heads) {
        return new Batch(
                before,
                heads.getLast(),
                records.plusAll(heads.stream().map(ChainHead::hash).toList()));
    }

    public boolean isEmpty() {
        return records.size() == 0;
    }

    /** The sequence number of the first record. */
    public long first() {
        return head.sequence() - records.size() + 1;
    }

    public Anchor anchor(Instant now) {
        return new Anchor(
                head.node(),
                first(),
                head.sequence(),
                before,
                head.hash(),
                records.root(),
                now.truncatedTo(ChronoUnit.MILLIS));
    }
}
