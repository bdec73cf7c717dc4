package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;

/**
 * The fields at the start of every audit record: the node, the record number, and the hash of the previous record.
 *
 * @param sequence starts at 1 and has no gaps
 */
public record ChainLink(String node, long sequence, Octets previous) {
    static final String NODE = "node";
    static final String SEQUENCE = "sequence";
    static final String PREVIOUS = "previous";

    /**
     * Parses the start of a record.
     *
     * @throws CorruptRecordException if the line does not start with these fields
     */
    public static ChainLink of(byte[] line) {
        FixedText text = new FixedText(line, "an audit record");
        return new ChainLink(
                text.expect("{\"" + NODE + "\":\"").until('"'),
                text.expect(",\"" + SEQUENCE + "\":").number(','),
                text.expect("\"" + PREVIOUS + "\":\"").hash('"'));
    }

    /** Fails as {@link #of(byte[])} does. */
    public static void requireIn(byte[] line) {
        of(line);
    }
}
