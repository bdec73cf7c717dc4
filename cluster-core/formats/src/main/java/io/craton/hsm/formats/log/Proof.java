package io.craton.hsm.formats.log;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.MerkleHash;
import io.craton.hsm.core.audit.MerkleProofs;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A proof about the audit logs that can be verified with only the nodes' public keys. Immutable. */
public sealed interface Proof {
    /** The maximum size of a serialized proof: a record, an anchor, two notes and a few hundred hashes. */
    int MAX_BYTES = 256 * 1024;

    /**
     * An inclusion proof: the record is covered by its node's anchor, and the anchor by a signed checkpoint.
     *
     * @param line the record exactly as it was written
     * @param inAnchor the path from the record to the root of its anchor
     * @param index the anchor's position in the tree
     * @param inTree the path from the anchor to the root of the checkpoint
     */
    record OfRecord(
            String line,
            List<Octets> inAnchor,
            Anchor.Signed anchor,
            long index,
            List<Octets> inTree,
            Checkpoint.Signed checkpoint)
            implements Proof {
        /** @throws CorruptRecordException if the line is not a valid record */
        public OfRecord {
            ChainLink.requireIn(line.getBytes(StandardCharsets.UTF_8));
            inAnchor = List.copyOf(inAnchor);
            inTree = List.copyOf(inTree);
        }

        @Override
        public Optional<String> flaw(List<NoteKey> keys) {
            byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
            ChainLink link = ChainLink.of(bytes);
            Anchor range = anchor.anchor();
            Checkpoint head = checkpoint.checkpoint();
            if (!link.node().equals(range.node())
                    || !MerkleProofs.rootOf(
                                    MerkleHash.ofLeaf(bytes),
                                    link.sequence() - range.first(),
                                    range.last() - range.first() + 1,
                                    inAnchor)
                            .equals(Optional.of(range.root()))) {
                return Optional.of("the anchor does not cover the record");
            }
            return MerkleProofs.rootOf(anchor.leaf(), index, head.size(), inTree)
                            .equals(Optional.of(head.root()))
                    ? unsigned(checkpoint, keys)
                    : Optional.of("the checkpoint does not cover the anchor");
        }

        @Override
        public ObjectNode document() {
            ObjectNode document = JsonNodeFactory.instance.objectNode().put("record", line);
            put(document, "record_path", inAnchor);
            document.put("anchor", new String(anchor.line().toByteArray(), StandardCharsets.US_ASCII));
            document.put("anchor_index", index);
            put(document, "anchor_path", inTree);
            return document.put("checkpoint", checkpoint.text());
        }
    }

    /** A consistency proof: the tree of the second checkpoint only appends to that of the first. */
    record OfGrowth(Checkpoint.Signed from, Checkpoint.Signed to, List<Octets> path) implements Proof {
        @Override
        public Optional<String> flaw(List<NoteKey> keys) {
            Checkpoint old = from.checkpoint();
            Checkpoint now = to.checkpoint();
            if (!old.origin().equals(now.origin())
                    || !MerkleProofs.isGrowth(old.size(), old.root(), now.size(), now.root(), path)) {
                return Optional.of("the second tree does not extend the first");
            }
            return unsigned(from, keys).or(() -> unsigned(to, keys));
        }

        @Override
        public ObjectNode document() {
            ObjectNode document = JsonNodeFactory.instance.objectNode().put("from", from.text());
            document.put("to", to.text());
            put(document, "path", path);
            return document;
        }
    }

    /**
     * Returns why the proof is invalid, or empty if it is valid. Checkpoints must be signed by a majority of {@code
     * keys}.
     */
    Optional<String> flaw(List<NoteKey> keys);

    ObjectNode document();

    /** @throws CorruptRecordException if the text is not a proof */
    static Proof parse(byte[] text) {
        try {
            JsonNode document = new ObjectMapper().readTree(text);
            return document.has("from")
                    ? new OfGrowth(note(document, "from"), note(document, "to"), path(document, "path"))
                    : new OfRecord(
                            document.path("record").asText(),
                            path(document, "record_path"),
                            Anchor.parse(document.path("anchor").asText().getBytes(StandardCharsets.US_ASCII)),
                            document.path("anchor_index").asLong(-1),
                            path(document, "anchor_path"),
                            note(document, "checkpoint"));
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptRecordException("not an audit log proof", e);
        }
    }

    private static Checkpoint.Signed note(JsonNode document, String name) {
        return Checkpoint.parse(document.path(name).asText())
                .orElseThrow(() -> new CorruptRecordException("the proof has no valid checkpoint in field " + name));
    }

    private static List<Octets> path(JsonNode document, String name) {
        List<Octets> path = new ArrayList<>();
        document.path(name).forEach(hash -> path.add(Octets.ofHex(hash.asText())));
        if (path.stream().anyMatch(hash -> hash.length() != MerkleHash.BYTES)) {
            throw new CorruptRecordException("the proof contains an invalid hash");
        }
        return List.copyOf(path);
    }

    private static void put(ObjectNode document, String name, List<Octets> path) {
        var hashes = document.putArray(name);
        path.forEach(hash -> hashes.add(hash.toHex()));
    }

    private static Optional<String> unsigned(Checkpoint.Signed checkpoint, List<NoteKey> keys) {
        int signers = checkpoint.signers(keys).size();
        return signers > keys.size() / 2
                ? Optional.empty()
                : Optional.of("the checkpoint of " + checkpoint.checkpoint().size() + " anchors is signed by only "
                        + signers + " of " + keys.size() + " keys");
    }
}
