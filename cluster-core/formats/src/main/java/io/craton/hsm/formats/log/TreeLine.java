package io.craton.hsm.formats.log;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.CompactRange;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** A line of a node's copy of the audit tree, in JSON. */
public sealed interface TreeLine {
    /** The first line of a file, {@code {"tree":SIZE,"roots":[HEX,...]}}: the tree before the anchors in this file. */
    record Begin(CompactRange before) implements TreeLine {
        public byte[] text() {
            ObjectNode line = JSON.createObjectNode();
            line.put(TREE, before.size());
            ArrayNode roots = line.putArray(ROOTS);
            before.roots().forEach(root -> roots.add(root.toHex()));
            return TreeLine.text(line);
        }
    }

    /** An anchor, signed by its node. */
    record Leaf(Anchor.Signed anchor) implements TreeLine {}

    /** {@code {"checkpoint":NOTE}}: a signed checkpoint of the tree at the current or an earlier size. */
    record Head(Checkpoint.Signed checkpoint) implements TreeLine {
        public byte[] text() {
            return TreeLine.text(JSON.createObjectNode().put(CHECKPOINT, checkpoint.text()));
        }
    }

    /** Applies this line to {@code range}, the tree of the preceding lines. */
    default CompactRange after(CompactRange range) {
        return switch (this) {
            case Begin(CompactRange before) -> before;
            case Leaf(Anchor.Signed anchor) -> range.plus(anchor.leaf());
            // A checkpoint does not change the tree.
            case Head _ -> range;
        };
    }

    ObjectMapper JSON = new ObjectMapper();
    String TREE = "tree";
    String ROOTS = "roots";
    String CHECKPOINT = "checkpoint";

    private static byte[] text(ObjectNode line) {
        try {
            return (JSON.writeValueAsString(line) + "\n").getBytes(StandardCharsets.UTF_8);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree of plain fields", e);
        }
    }

    /** @throws CorruptRecordException if the line is not a valid tree line */
    static TreeLine parse(byte[] line) {
        if (Anchor.isAnchor(line)) {
            return new Leaf(Anchor.parse(line));
        }
        try {
            JsonNode node = JSON.readTree(line);
            if (node.path(CHECKPOINT).isTextual()) {
                return Checkpoint.parse(node.path(CHECKPOINT).textValue())
                        .map(Head::new)
                        .orElseThrow(() -> new CorruptRecordException("invalid checkpoint"));
            }
            if (node.path(TREE).isIntegralNumber()) {
                List<Octets> roots = new ArrayList<>();
                node.path(ROOTS).forEach(root -> roots.add(Octets.ofHex(root.asText())));
                return new Begin(new CompactRange(node.path(TREE).longValue(), roots));
            }
            throw new CorruptRecordException("not an audit tree line");
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptRecordException("not an audit tree line", e);
        }
    }
}
