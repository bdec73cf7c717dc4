package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;

/**
 * A node's commitment to the records of its log since its previous anchor. Each anchor is one leaf of the cluster's
 * tree.
 *
 * @param before the hash of the record before the first one
 * @param head the hash of the last record
 * @param root the root of the Merkle tree over the records (RFC 6962), so that one record can be proved without the
 *     others
 */
public record Anchor(String node, long first, long last, Octets before, Octets head, Octets root, Instant time) {
    /** Maximum length of a signed anchor. */
    public static final int MAX_LINE_BYTES = 1024;

    private static final String WHAT = "an anchor";
    private static final String START = "{\"anchor\":\"";
    private static final String SIGNATURE = ",\"signature\":\"";

    /** A signed anchor: one line of JSON without the line terminator. The signature covers everything before it. */
    public record Signed(Anchor anchor, Octets line) {
        /** Whether the node with this key signed it. */
        public boolean isBy(NoteKey key) {
            byte[] bytes = line.toByteArray();
            int end = anchor.text().length();
            String value = new String(
                    bytes,
                    end + SIGNATURE.length(),
                    bytes.length - end - SIGNATURE.length() - 2,
                    StandardCharsets.US_ASCII);
            try {
                return key.verifies(
                        Arrays.copyOf(bytes, end), Base64.getDecoder().decode(value));
            } catch (IllegalArgumentException e) {
                return false;
            }
        }

        public Octets leaf() {
            return MerkleHash.ofLeaf(line.toByteArray());
        }
    }

    public Anchor {
        if (first < 1 || last < first) {
            throw new IllegalArgumentException("an anchor of records " + first + " to " + last);
        }
    }

    private String text() {
        return START + node + "\",\"first\":" + first + ",\"last\":" + last + ",\"before\":\"" + before.toHex()
                + "\",\"head\":\"" + head.toHex() + "\",\"root\":\"" + root.toHex() + "\",\"time\":\"" + time + "\"";
    }

    public Signed sign(NoteSigner signer) {
        String text = text();
        String signature = Base64.getEncoder()
                .encodeToString(
                        signer.sign(text.getBytes(StandardCharsets.US_ASCII)).toByteArray());
        return new Signed(
                this, Octets.wrap((text + SIGNATURE + signature + "\"}").getBytes(StandardCharsets.US_ASCII)));
    }

    /**
     * Parses a signed anchor without verifying its signature.
     *
     * @throws CorruptRecordException if the line is malformed
     */
    public static Signed parse(byte[] line) {
        if (line.length > MAX_LINE_BYTES) {
            throw new CorruptRecordException(WHAT + " of " + line.length + " bytes");
        }
        FixedText text = new FixedText(line, WHAT);
        try {
            Anchor anchor = new Anchor(
                    text.expect(START).until('"'),
                    text.expect(",\"first\":").number(','),
                    text.expect("\"last\":").number(','),
                    text.expect("\"before\":\"").hash('"'),
                    text.expect(",\"head\":\"").hash('"'),
                    text.expect(",\"root\":\"").hash('"'),
                    Instant.parse(text.expect(",\"time\":\"").until('"')));
            text.expect(SIGNATURE).until('"');
            text.expect("}").expectEnd();
            if (!new String(line, StandardCharsets.US_ASCII).startsWith(anchor.text() + SIGNATURE)) {
                throw new CorruptRecordException(WHAT + ": invalid time format");
            }
            return new Signed(anchor, Octets.copyOf(line));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new CorruptRecordException(WHAT + ": invalid value", e);
        }
    }

    /** Whether a line starts like an anchor rather than a record. */
    public static boolean isAnchor(byte[] line) {
        byte[] start = START.getBytes(StandardCharsets.US_ASCII);
        return line.length >= start.length && Arrays.equals(line, 0, start.length, start, 0, start.length);
    }
}
