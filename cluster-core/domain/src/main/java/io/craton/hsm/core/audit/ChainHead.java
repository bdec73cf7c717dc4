package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.nio.charset.StandardCharsets;

/**
 * The end of a node's log: the number and hash of its latest record. Each record is one line of JSON that begins with a
 * {@link ChainLink}. A record's hash is the Merkle leaf hash ({@link MerkleHash#ofLeaf}) of the line without its terminator,
 * so no canonical form is needed. Immutable.
 *
 * @param sequence 0 before the first record
 */
public record ChainHead(String node, long sequence, Octets hash) {
    private static final Octets BEFORE_FIRST = Octets.wrap(new byte[MerkleHash.BYTES]);

    /** A new record and the resulting head. */
    public record Added(byte[] line, ChainHead head) {}

    /** The log of {@code node} before its first record. */
    public static ChainHead before(String node) {
        return new ChainHead(node, 0, BEFORE_FIRST);
    }

    /** Formats {@code entry} as the next record. */
    public Added add(AuditEntry entry) {
        StringBuilder text = new StringBuilder(512);
        JsonText json = new JsonText(text);
        json.put(ChainLink.NODE, node).put(ChainLink.SEQUENCE, sequence + 1).put(ChainLink.PREVIOUS, hash.toHex());
        entry.writeTo(json);
        json.end();
        byte[] line = text.toString().getBytes(StandardCharsets.UTF_8);
        return new Added(line, new ChainHead(node, sequence + 1, MerkleHash.ofLeaf(line)));
    }

    /** Whether the record with this link is the next one. */
    public boolean precedes(ChainLink link) {
        return link.sequence() == sequence + 1
                && link.previous().equals(hash)
                && link.node().equals(node);
    }

    /**
     * The head after a record that was read from the log.
     *
     * @throws CorruptRecordException if it is not the next record
     */
    public ChainHead after(byte[] line) {
        ChainLink link = ChainLink.of(line);
        if (!precedes(link)) {
            throw new CorruptRecordException("audit record " + link.sequence() + " of " + link.node()
                    + " does not continue the log of " + node + " after " + sequence);
        }
        return new ChainHead(node, link.sequence(), MerkleHash.ofLeaf(line));
    }
}
