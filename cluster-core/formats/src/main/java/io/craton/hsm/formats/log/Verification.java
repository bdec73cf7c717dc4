package io.craton.hsm.formats.log;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.AnchorCheck;
import io.craton.hsm.core.audit.ChainCheck;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.Finding;
import io.craton.hsm.core.audit.NoteKey;
import io.craton.hsm.core.codec.CorruptRecordException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Verifies exported audit logs offline, in bounded memory. Not thread-safe. */
public final class Verification {
    /** The maximum number of findings listed. All findings are counted. */
    public static final int MAX_LISTED = 1_000;

    /** A node anchors its records within seconds. Older ones without an anchor mean that the tree was cut short. */
    static final Duration MAX_ANCHOR_DELAY = Duration.ofMinutes(3);

    private static final long PROGRESS_EVERY = 1_000_000;

    /**
     * The result for one node's log.
     *
     * @param first the lowest sequence number
     * @param last the highest sequence number
     * @param head the hash of the last record; empty if there are no records
     * @param anchored the sequence number of the last record that matches an anchor; later records are protected only
     *     by the hash chain
     * @param signed the node's last anchor that the latest checkpoint covers
     * @param omittedUntil the latest time at which the node anchored a record before {@code first}
     * @param isOverdue whether a record without an anchor is more than {@link #MAX_ANCHOR_DELAY} from the last anchor
     */
    public record Log(
            String node,
            long first,
            long last,
            long records,
            Optional<Octets> head,
            long anchored,
            Optional<Anchor> signed,
            Instant omittedUntil,
            boolean isOverdue) {
        /** How many of its newest records no anchor covers. Anyone could have written them. */
        public long unanchored() {
            return Math.min(records, last - anchored);
        }

        private boolean isSigned() {
            return signed.filter(anchor -> first <= anchor.last() && anchor.last() <= anchored)
                    .isPresent();
        }
    }

    /**
     * @param findings at most {@link #MAX_LISTED}
     * @param found the total number of findings
     * @param others files that are not audit files
     * @param head the signed checkpoint of the largest tree
     */
    public record Result(
            List<Log> logs, List<Finding> findings, long found, List<Path> others, Optional<Checkpoint.Signed> head) {
        public boolean isWhole() {
            return found == 0 && others.isEmpty() && !logs.isEmpty();
        }

        /** Whether signatures of these keys protect every log, up to its newest anchor. */
        public boolean isVerified(List<NoteKey> keys) {
            return isWhole() && missing(keys).isEmpty();
        }

        /** What is lacking to check signatures: anyone can compute a hash chain, or a tree without signatures. */
        private Optional<String> missing(List<NoteKey> keys) {
            if (keys.isEmpty()) {
                return Optional.of("The public keys of the nodes are missing.");
            }
            if (head.isEmpty()) {
                return Optional.of("The files contain no signed audit tree.");
            }
            return logs.stream()
                    .filter(log -> log.anchored() == 0 || log.isOverdue())
                    .findFirst()
                    .map(log -> log.anchored() == 0
                            ? "The audit tree in these files covers no record of " + log.node() + "."
                            : "The audit tree in these files ends at record " + log.anchored() + " of " + log.node()
                                    + ", long before its log does. It was cut short, or the node had no majority.");
        }

        public long unanchored() {
            return logs.stream().mapToLong(Log::unanchored).sum();
        }

        /** Claims only what was checked. */
        public String verdict(List<NoteKey> keys) {
            if (!isWhole()) {
                return "VERIFICATION FAILED.";
            }
            long records = logs.stream().mapToLong(Log::records).sum();
            String nodes = logs.stream().map(Log::node).collect(Collectors.joining(", "));
            return missing(keys)
                    .map(why -> "NOT VERIFIED: " + records + " records of " + nodes
                            + " match their hash chains, which anyone can compute. " + why)
                    .orElseGet(() -> "Verified: " + (records - unanchored()) + " records of " + nodes
                            + " match their hash chains and the audit tree, which "
                            + head.orElseThrow().signers(keys).size() + " of " + keys.size() + " nodes have signed."
                            + (unanchored() == 0
                                    ? ""
                                    : " No signature covers " + Wording.count(unanchored(), "newer record") + " yet."));
        }
    }

    private final List<NoteKey> keys;
    private final LongConsumer progress;
    private final List<Finding> findings = new ArrayList<>();
    private long found;
    private long read;
    private boolean isGrowing;

    /** Of the log that is being checked. */
    private Optional<Anchor> signed = Optional.empty();

    private Instant omittedUntil = Instant.MIN;
    private Instant anchoredAt = Instant.EPOCH;

    /**
     * @param keys the nodes' public keys, a majority of which must have signed the latest checkpoint; if empty,
     *     signatures are not checked
     * @param progress called periodically with the number of records read
     */
    public Verification(List<NoteKey> keys, LongConsumer progress) {
        this.keys = List.copyOf(keys);
        this.progress = progress;
    }

    /** Checks the files of a running node, which may be in the middle of appending a record. */
    Result checkGrowing(List<Path> paths) throws IOException {
        isGrowing = true;
        return check(paths);
    }

    /** @param paths plain or compressed files in any order, or directories that contain them */
    public Result check(List<Path> paths) throws IOException {
        LogFiles files = LogFiles.of(paths);
        TreeCheck tree = new TreeCheck(keys, this::add);
        tree.check(files.trees());
        List<Log> logs = new ArrayList<>();
        for (var node : files.nodes().entrySet()) {
            logs.add(check(node.getKey(), node.getValue(), tree));
        }
        // One signed anchor protects all earlier records of its node through the hash chain, so old ones may be gone.
        long omitted = tree.omitted().size();
        if (omitted > 0 && logs.stream().anyMatch(log -> !log.isSigned())) {
            add(new Finding(TreeCheck.TREE, 0, omitted - 1, "anchors missing"));
        }
        return new Result(logs, List.copyOf(findings), found, files.others(), tree.latest());
    }

    private Log check(String node, List<LogFiles.Part> parts, TreeCheck tree) throws IOException {
        try (TreeCheck.Leaves leaves = tree.leaves()) {
            signed = Optional.empty();
            long first = parts.getFirst().begin().sequence();
            omittedUntil = first > 1 && tree.omitted().size() > 0 ? firstAnchorTime(node, tree) : Instant.MIN;
            long size = tree.latest().map(head -> head.checkpoint().size()).orElse(0L);
            return check(node, parts, new AnchorCheck(node, () -> next(leaves, node, size, first), this::add));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The anchors that are gone are not later than this. */
    private static Instant firstAnchorTime(String node, TreeCheck tree) throws IOException {
        try (TreeCheck.Leaves leaves = tree.leaves()) {
            for (Optional<TreeCheck.Leaf> leaf = leaves.next(); leaf.isPresent(); leaf = leaves.next()) {
                if (leaf.get().isOf(node)) {
                    return leaf.get().signed().anchor().time();
                }
            }
            return Instant.MAX;
        } catch (CorruptRecordException e) {
            // Already reported by the tree check.
            return Instant.MAX;
        }
    }

    private Optional<Anchor> next(TreeCheck.Leaves leaves, String node, long signedSize, long first) {
        try {
            Optional<TreeCheck.Leaf> leaf = leaves.next();
            while (leaf.isPresent() && !leaf.get().isOf(node)) {
                leaf = leaves.next();
            }
            if (leaf.isPresent() && leaf.get().index() < signedSize) {
                signed = Optional.of(leaf.get().signed().anchor());
            }
            Optional<Anchor> anchor = leaf.map(it -> it.signed().anchor());
            anchor.ifPresent(it -> anchoredAt = it.time());
            anchor.filter(it -> it.first() < first && it.time().isAfter(omittedUntil))
                    .ifPresent(it -> omittedUntil = it.time());
            return anchor;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (CorruptRecordException e) {
            // Already reported by the tree check.
            return Optional.empty();
        }
    }

    private Log check(String node, List<LogFiles.Part> parts, AnchorCheck anchors) throws IOException {
        ChainCheck check = new ChainCheck(node, anchors, this::add);
        boolean isOverdue = false;
        for (LogFiles.Part part : parts) {
            try (Lines lines = Lines.of(part.file())) {
                for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                    check.accept(line.get());
                    isOverdue = isOverdue || (anchors.isPastTheEnd() && !isNearTheLastAnchor(line.get()));
                    read++;
                    if (read % PROGRESS_EVERY == 0) {
                        progress.accept(read);
                    }
                }
                if (lines.restBytes() > 0 && !(isGrowing && part.equals(parts.getLast()))) {
                    add(new Finding(node, check.last() + 1, check.last() + 1, "truncated record in " + part.file()));
                }
            }
        }
        check.end();
        return new Log(
                node,
                check.first(),
                check.last(),
                check.records(),
                check.head(),
                anchors.anchored(),
                signed,
                omittedUntil,
                isOverdue);
    }

    private boolean isNearTheLastAnchor(byte[] line) {
        return RecordLine.of(line)
                .filter(record ->
                        Duration.between(anchoredAt, record.time()).abs().compareTo(MAX_ANCHOR_DELAY) <= 0)
                .isPresent();
    }

    private void add(Finding finding) {
        found++;
        if (findings.size() < MAX_LISTED) {
            findings.add(finding);
        }
    }
}
