package io.craton.hsm.raft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a group's log before Ratis reads it. Entries that were being written during a crash may be on disk partially
 * and out of order. They were never acknowledged, so they are truncated; Ratis does this only if the file ends at that
 * point. Any other damage affects entries that were once intact and that other nodes may rely on, so the replica
 * cannot be used.
 */
public final class LogCheck {
    /**
     * Maximum number of entries that Ratis writes between syncs. An intact entry further than this after a damaged one
     * proves that the damaged one had been synced.
     */
    public static final int SYNC_WINDOW = 128;

    private static final Logger LOG = LoggerFactory.getLogger(LogCheck.class);

    private final Path directory;
    private final Disk disk;

    /** @param directory the group's {@code current} directory */
    LogCheck(Path directory, Disk disk) {
        this.directory = directory;
        this.disk = disk;
    }

    /**
     * @param snapshot index of the latest snapshot, -1 if there is none
     * @param applied last index applied to the database, -1 if it is empty; the log must have contained this entry
     * @throws DamagedException names the file and the damage
     */
    void run(long snapshot, long applied) throws IOException {
        Optional<LogSegment> open = verify(snapshot, applied, _ -> {});
        if (open.isPresent()) {
            LogSegment segment = open.get();
            byte[] bytes = segment.bytes();
            LogSegment.Reading reading = segment.read(bytes);
            if (segment.hasLaterEntry(bytes, reading.length(), reading.last() + SYNC_WINDOW)) {
                throw damaged(segment, reading, "intact entries follow");
            }
            truncate(segment, reading);
        }
    }

    /**
     * Checks the entries that are known to have been intact. Changes nothing, so the log may be in use.
     *
     * @param pace is told the size of each file that was read, and may block
     * @return the last segment, if it ends with something that may be an incomplete write
     */
    Optional<LogSegment> verify(long snapshot, long applied, LongConsumer pace) throws IOException {
        List<LogSegment> segments = LogSegment.list(directory);
        Optional<LogSegment> torn = Optional.empty();
        long last = snapshot;
        for (LogSegment segment : segments) {
            if (segment.start() > last + 1) {
                throw new DamagedException("a log file is missing in " + directory + ": entries " + (last + 1) + " to "
                        + (segment.start() - 1));
            }
            byte[] bytes = segment.bytes();
            LogSegment.Reading reading = segment.read(bytes);
            check(segment, reading, segment.equals(segments.getLast()), Math.max(snapshot, applied));
            torn = reading.whole() ? Optional.empty() : Optional.of(segment);
            last = Math.max(last, reading.last());
            pace.accept(bytes.length);
        }
        if (applied > last) {
            throw new DamagedException("the log in " + directory + " ends at entry " + last + ", but later entries"
                    + " were already applied");
        }
        return torn;
    }

    /**
     * @param known an entry that the replica has had. If the open segment ends before it, even a snapshot that covers the
     *     gap does not help: the entries after the snapshot are lost too.
     */
    private static void check(LogSegment segment, LogSegment.Reading reading, boolean isLast, long known)
            throws DamagedException {
        if (segment.end().isPresent() ? reading.last() < segment.end().getAsLong() : !isLast && !reading.whole()) {
            throw damaged(segment, reading, "the file was complete before");
        }
        if (segment.end().isEmpty() && isLast && reading.last() < known) {
            throw damaged(segment, reading, "later entries were intact before");
        }
    }

    private void truncate(LogSegment segment, LogSegment.Reading reading) throws IOException {
        LOG.warn(
                "{}: truncating an incomplete write at byte {}, after entry {}",
                segment.file(),
                reading.length(),
                reading.last());
        try (FileChannel channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            channel.truncate(reading.length());
        }
        disk.sync(segment.file());
    }

    private static DamagedException damaged(LogSegment segment, LogSegment.Reading reading, String why) {
        return new DamagedException("the log file " + segment.file() + " is damaged at byte " + reading.length()
                + ", after entry " + reading.last() + " (" + why + ")");
    }
}
