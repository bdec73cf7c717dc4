package io.craton.hsm.core.audit;

import io.craton.hsm.core.Octets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replicated state of the audit logs: a Merkle tree whose leaves are the anchors of all nodes, the last anchored
 * record of each node, and the checkpoint that is being cosigned. An anchor that does not continue the previous anchor
 * of its node is not added, and marks the node's log as broken. Immutable.
 *
 * @param before the tree without {@code recent}
 * @param recent the latest anchors, which the nodes copy; oldest first
 * @param logs by node name
 * @param checkpoint the checkpoint that nodes are currently cosigning
 * @param signed the previous checkpoint, with all its signatures
 */
public record AuditTree(
        CompactRange before,
        List<Anchor.Signed> recent,
        SortedMap<String, NodeLog> logs,
        Checkpoint.Signed checkpoint,
        Checkpoint.Signed signed) {
    /** Holds more than 30 seconds of anchors from three busy nodes. */
    public static final int MAX_RECENT = 128;

    /** Larger than the maximum size of a Raft group. */
    public static final int MAX_NODES = 64;

    private static final Checkpoint.Signed NO_CHECKPOINT =
            new Checkpoint.Signed(new Checkpoint("none", 0, MerkleHash.ofNothing()), List.of());

    public static final AuditTree EMPTY =
            new AuditTree(CompactRange.EMPTY, List.of(), new TreeMap<>(), NO_CHECKPOINT, NO_CHECKPOINT);

    /**
     * The anchored position of a node's log.
     *
     * @param last the number of the last anchored record; {@link #NONE} before the first anchor
     * @param head the hash of that record
     * @param time the time of the last anchor, by the node's clock
     * @param broken the reason why the node's anchors are no longer accepted; empty if the log is intact
     */
    public record NodeLog(NoteKey key, long last, Octets head, Instant time, String broken) {
        public static final long NONE = -1;

        boolean isContinuedBy(Anchor anchor) {
            return last == NONE || anchor.first() == last + 1 && anchor.before().equals(head);
        }

        boolean endsWith(Anchor anchor) {
            return anchor.last() == last && anchor.head().equals(head);
        }
    }

    public AuditTree {
        recent = List.copyOf(recent);
        logs = Collections.unmodifiableSortedMap(new TreeMap<>(logs));
    }

    /** The number of leaves. */
    public long size() {
        return before.size() + recent.size();
    }

    /** The whole tree. */
    public CompactRange range() {
        CompactRange range = before;
        for (Anchor.Signed anchor : recent) {
            range = range.plus(anchor.leaf());
        }
        return range;
    }

    public Optional<NodeLog> log(String node) {
        return Optional.ofNullable(logs.get(node));
    }

    public AuditTree after(AuditTreeEvent event) {
        return switch (event) {
            case AuditTreeEvent.Joined(String node, NoteKey key) ->
                logs.containsKey(node) || logs.size() >= MAX_NODES
                        ? this
                        : with(node, new NodeLog(key, NodeLog.NONE, MerkleHash.ofNothing(), Instant.EPOCH, ""));
            case AuditTreeEvent.Anchored(Anchor.Signed anchor) -> anchored(anchor);
            case AuditTreeEvent.Proposed(String origin) -> proposed(origin);
            case AuditTreeEvent.Cosigned(long size, Checkpoint.Cosignature signature) -> cosigned(size, signature);
            case AuditTreeEvent.Renewed(String node) -> without(node);
        };
    }

    private AuditTree proposed(String origin) {
        if (size() == checkpoint.checkpoint().size()) {
            return this;
        }
        Checkpoint next = new Checkpoint(origin, size(), range().root());
        return new AuditTree(
                before,
                recent,
                logs,
                new Checkpoint.Signed(next, List.of()),
                checkpoint.signatures().isEmpty() ? signed : checkpoint);
    }

    private AuditTree anchored(Anchor.Signed next) {
        Anchor anchor = next.anchor();
        NodeLog log = logs.get(anchor.node());
        // Ignore anchors without a valid signature, so that only the node itself can mark its log as broken.
        if (log == null || !log.broken().isEmpty() || log.endsWith(anchor) || !next.isBy(log.key())) {
            return this;
        }
        if (!log.isContinuedBy(anchor)) {
            String words = "vouched for its records up to " + log.last() + ", and then for others from "
                    + anchor.first() + " to " + anchor.last();
            return with(anchor.node(), new NodeLog(log.key(), log.last(), log.head(), log.time(), words));
        }
        List<Anchor.Signed> latest = new ArrayList<>(recent);
        latest.add(next);
        CompactRange old = before;
        while (latest.size() > MAX_RECENT) {
            old = old.plus(latest.removeFirst().leaf());
        }
        return new AuditTree(old, latest, logs, checkpoint, signed)
                .with(anchor.node(), new NodeLog(log.key(), anchor.last(), anchor.head(), anchor.time(), ""));
    }

    private AuditTree cosigned(long size, Checkpoint.Cosignature signature) {
        Checkpoint open = checkpoint.checkpoint();
        boolean counts = open.size() == size
                && checkpoint.signatures().stream().noneMatch(it -> it.name().equals(signature.name()))
                && logs.values().stream().anyMatch(log -> signature.isBy(log.key(), open));
        if (!counts) {
            return this;
        }
        List<Checkpoint.Cosignature> all = new ArrayList<>(checkpoint.signatures());
        all.add(signature);
        return new AuditTree(before, recent, logs, new Checkpoint.Signed(open, all), signed);
    }

    private AuditTree with(String node, NodeLog log) {
        SortedMap<String, NodeLog> next = new TreeMap<>(logs);
        next.put(node, log);
        return new AuditTree(before, recent, next, checkpoint, signed);
    }

    private AuditTree without(String node) {
        SortedMap<String, NodeLog> next = new TreeMap<>(logs);
        next.remove(node);
        return new AuditTree(before, recent, next, checkpoint, signed);
    }
}
