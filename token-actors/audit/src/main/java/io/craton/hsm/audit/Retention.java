package io.craton.hsm.audit;

import io.craton.hsm.audit.RetentionPolicy.WhenFull;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.formats.log.Lines;
import io.craton.hsm.formats.log.SegmentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log and the copy of the tree within their size limit: it compresses closed files, warns, and deletes the
 * oldest files. A segment is deleted only after it has been anchored and forwarded to all destinations, and after its
 * deletion has been recorded. The newest file of each kind is never deleted. Not thread-safe unless noted.
 */
public final class Retention {
    private static final Logger LOG = LoggerFactory.getLogger(Retention.class);

    /** The warning starts when less than this fraction of the space is left. */
    private static final int WARNING_DIVISOR = 4;

    private static final int MEGABYTE_BITS = 20;

    /**
     * How far the records are safe, as sequence numbers.
     *
     * @param forwarded empty if no collector is configured
     * @param confirmed the last record whose export an auditor has confirmed
     * @param confirmedAt the time of that confirmation
     */
    public record Progress(long anchored, OptionalLong forwarded, long confirmed, Instant confirmedAt) {}

    /**
     * A file that is no longer appended to.
     *
     * @param last the last record of a segment, or the last anchor of a tree file
     */
    private record Closed(Path file, boolean isTree, long last, long bytes, Instant closedAt) {}

    private final SegmentFiles log;
    private final SegmentFiles tree;
    private final AuditTrail trail;
    private final Clock clock;
    private final RetentionPolicy policy;
    private final LongSupplier freeBytes;
    private final long diskBytes;

    /** Never falls, so that filling the disk does not erase the log. */
    private long limitBytes;

    private boolean compressionFails;
    private volatile Optional<String> warning = Optional.empty();

    public Retention(Path directory, AuditTrail trail, Clock clock, RetentionPolicy policy) throws IOException {
        this(directory, trail, clock, policy, directory.toFile()::getUsableSpace);
    }

    Retention(Path directory, AuditTrail trail, Clock clock, RetentionPolicy policy, LongSupplier freeBytes)
            throws IOException {
        this.log = new SegmentFiles(directory);
        this.tree = SegmentFiles.ofTree(directory);
        this.trail = trail;
        this.clock = clock;
        this.policy = policy;
        this.freeBytes = freeBytes;
        long used = usedBytes();
        this.diskBytes = directory.toFile().getTotalSpace();
        this.limitBytes = policy.limitBytes(used, used + spareBytes(), diskBytes);
    }

    /** Compresses and deletes files, and updates the {@link #warning}. */
    public void apply(Progress progress) throws IOException {
        compress();
        Deque<Closed> closed = oldestFirst();
        long used = usedBytes();
        // A node that started on a nearly full disk must not keep its low limit.
        limitBytes = Math.max(limitBytes, policy.limitBytes(0, used + spareBytes(), diskBytes));
        while (used > limitBytes
                && !closed.isEmpty()
                && mayDelete(closed.getFirst(), progress)
                && recordDeletion(closed.getFirst())) {
            Closed oldest = closed.removeFirst();
            Files.delete(oldest.file());
            used -= oldest.bytes();
        }
        warning = diskWarning(used).or(() -> limitWarning(closed, progress));
    }

    /** Says that records will be deleted or that the log will fill the disk, unless all is well. Thread-safe. */
    public Optional<String> warning() {
        return warning;
    }

    private void compress() {
        try {
            log.compress(closedSegments());
            tree.compress(closedTreeFiles());
            compressionFails = false;
        } catch (IOException e) {
            // Continue, because deleting files is what helps if the disk is full.
            if (!compressionFails) {
                LOG.warn("cannot compress the closed files of the audit log, will retry: {}", e.toString());
            }
            compressionFails = true;
        }
    }

    private List<Path> closedSegments() throws IOException {
        List<Path> all = log.list();
        return all.subList(0, Math.max(0, all.size() - 1));
    }

    /** After a crash, {@link TreeCopy} continues the newest file that has a complete line. */
    private List<Path> closedTreeFiles() throws IOException {
        List<Path> all = tree.list();
        for (int i = all.size() - 1; i > 0; i--) {
            try (Lines lines = Lines.of(all.get(i))) {
                if (lines.next().isPresent()) {
                    return all.subList(0, i);
                }
            }
        }
        return List.of();
    }

    /** Merges both kinds of files by age. The order within a kind does not depend on the clock. */
    private Deque<Closed> oldestFirst() throws IOException {
        Deque<Closed> segments = describe(closedSegments(), log.list(), false);
        Deque<Closed> trees = describe(closedTreeFiles(), tree.list(), true);
        Deque<Closed> merged = new ArrayDeque<>();
        while (!segments.isEmpty() && !trees.isEmpty()) {
            boolean isTreeOlder =
                    trees.getFirst().closedAt().isBefore(segments.getFirst().closedAt());
            merged.add((isTreeOlder ? trees : segments).removeFirst());
        }
        merged.addAll(segments);
        merged.addAll(trees);
        return merged;
    }

    /** @param all begins with {@code closed}, and has at least one more file */
    private static Deque<Closed> describe(List<Path> closed, List<Path> all, boolean isTree) throws IOException {
        Deque<Closed> described = new ArrayDeque<>();
        for (Path file : closed) {
            described.add(new Closed(
                    file,
                    isTree,
                    SegmentFiles.first(all.get(described.size() + 1)) - 1,
                    Files.size(file),
                    Files.getLastModifiedTime(file).toInstant()));
        }
        return described;
    }

    private long usedBytes() throws IOException {
        List<Path> all = new ArrayList<>(log.list());
        all.addAll(tree.list());
        return all.stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** By how much the log can grow until it is no longer writable. */
    private long spareBytes() {
        return Math.max(0, freeBytes.getAsLong() - DiskReserve.BYTES);
    }

    private boolean mayDelete(Closed file, Progress progress) {
        if (file.isTree()) {
            return !policy.keepsUnconfirmed() || file.closedAt().isBefore(progress.confirmedAt());
        }
        return file.last() <= Math.min(progress.anchored(), progress.forwarded().orElse(Long.MAX_VALUE))
                && (!policy.keepsUnconfirmed() || file.last() <= progress.confirmed());
    }

    /** Whether the file's turn to be deleted needs no attention. */
    private boolean isExpendable(Closed file, Progress progress) {
        return mayDelete(file, progress)
                && (file.isTree()
                        || policy.whenFull() == WhenFull.DELETE
                        || file.last()
                                <= Math.max(
                                        progress.confirmed(),
                                        progress.forwarded().orElse(0)));
    }

    private boolean recordDeletion(Closed file) {
        long first = SegmentFiles.first(file.file());
        LOG.info(
                "deleting audit {} {} to {} to stay within {} MiB",
                file.isTree() ? "anchors" : "records",
                first,
                file.last(),
                limitBytes >> MEGABYTE_BITS);
        return trail.write(new AuditEntry(
                clock.instant(),
                Actor.Itself.NODE,
                AuditAction.of(
                        file.isTree() ? "DeleteAuditAnchors" : "DeleteAuditRecords",
                        AuditAction.detail("first", first),
                        AuditAction.detail("last", file.last())),
                AuditEntry.SUCCESS,
                ""));
    }

    /** Warns if the disk will be full before the limit is reached. */
    private Optional<String> diskWarning(long usedBytes) {
        long spare = spareBytes();
        long room = usedBytes + spare;
        boolean isLow = spare < Math.max(DiskReserve.BYTES, room / WARNING_DIVISOR);
        return isLow && (limitBytes > room || usedBytes > limitBytes)
                ? Optional.of(
                        "The log takes " + (usedBytes >> MEGABYTE_BITS) + " MiB. The node will stop serving after "
                                + (spare >> MEGABYTE_BITS) + " MiB more. Free space or enlarge the volume.")
                : Optional.empty();
    }

    /** Counts only closed files, because the open segment shrinks when it is compressed, and the warning would flap. */
    private Optional<String> limitWarning(Deque<Closed> closed, Progress progress) {
        List<Closed> wanted =
                closed.stream().dropWhile(file -> isExpendable(file, progress)).toList();
        long bytes = wanted.stream().mapToLong(Closed::bytes).sum();
        long capacity = limitBytes - Math.min(AuditLog.SEGMENT_BYTES, limitBytes / 2);
        if (wanted.isEmpty() || bytes < capacity - capacity / WARNING_DIVISOR) {
            return Optional.empty();
        }
        String size = "The log has " + (bytes >> MEGABYTE_BITS) + " MiB of closed files that are still needed, and a"
                + " limit of " + (limitBytes >> MEGABYTE_BITS) + " MiB. ";
        return Optional.of(size
                + (mayDelete(wanted.getFirst(), progress)
                        ? "At the limit, the oldest records are deleted although they were not exported."
                        : "They wait for a collector, a confirmed export or an anchor, so the log can grow until the"
                                + " disk is full."));
    }
}
