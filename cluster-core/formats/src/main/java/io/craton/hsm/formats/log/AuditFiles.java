package io.craton.hsm.formats.log;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.formats.record.AuditRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Read access to this node's audit log and its copy of the audit tree, for searches and exports. All files except the
 * latest checkpoint are append-only until they are compressed. Thread-safe.
 */
public final class AuditFiles {
    /** The maximum size of one read. */
    public static final int MAX_BYTES = 1024 * 1024;

    /** The name of the only file that is replaced instead of appended to. */
    public static final String CHECKPOINT = "checkpoint";

    private final Path directory;
    private final LongSupplier last;
    private final List<Supplier<Optional<Segment>>> growing;
    private final BackgroundVerification verification;

    /** A file's name and current size. */
    public record Entry(String name, long bytes) {}

    /**
     * One page of records from this node's log.
     *
     * @param records newest first
     * @param next the {@code before} argument for the next page, or {@link #NO_MORE}
     * @param reached the time of the oldest record that was examined, if there is a next page
     */
    public record Page(List<AuditRecord> records, long next, Instant reached) {
        /** No record precedes record 1. */
        public static final long NO_MORE = 1;
    }

    /**
     * A segment and its current size.
     *
     * @param first the sequence number of its first record
     */
    record Part(Path file, long first, long bytes) {
        boolean isCompressed() {
            return SegmentFiles.isCompressed(file);
        }

        /** The next line of this segment, unless it is not durable yet. */
        Optional<byte[]> next(Lines lines) throws IOException {
            // The size is 0 if the segment was compressed while it was being listed.
            return isCompressed() || bytes == 0 || lines.wholeBytes() < bytes ? lines.next() : Optional.empty();
        }

        Optional<RecordLine> oldest() throws IOException {
            try (Lines lines = SegmentFiles.read(file)) {
                return lines.next().flatMap(RecordLine::of);
            }
        }

        /** The number of segments that begin before {@code time}, by binary search. */
        static int countBefore(List<Part> parts, Instant time) throws IOException {
            int low = 0;
            int high = parts.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                // Only the newest segment can be empty.
                if (parts.get(middle)
                        .oldest()
                        .filter(it -> it.time().isBefore(time))
                        .isPresent()) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }

    /**
     * Only durable data is exposed, because a crash could discard the rest.
     *
     * @param last the sequence number of the last durable record
     * @param growing the segments that are being appended to
     */
    public AuditFiles(Path directory, LongSupplier last, List<Supplier<Optional<Segment>>> growing) {
        this.directory = directory;
        this.last = last;
        this.growing = growing;
        this.verification = new BackgroundVerification(directory);
    }

    public BackgroundVerification verification() {
        return verification;
    }

    /** Whether a name that a node has listed is safe to use for a copy. */
    public static boolean isFileName(String name) {
        return name.matches("[a-z0-9-]{1,40}(\\.jsonl(\\.gz)?)?");
    }

    /** For a directory that is not being written to or followed. */
    public static AuditFiles at(Path directory) {
        return new AuditFiles(directory, () -> 0, List.of());
    }

    /**
     * Expands each directory in {@code paths} to the files in it. A directory without segments is an export, so the
     * files in its subdirectories, one for each node, are included.
     */
    public static List<Path> in(List<Path> paths) throws IOException {
        List<Path> all = new ArrayList<>();
        for (Path path : paths) {
            if (!Files.isDirectory(path)) {
                all.add(path);
                continue;
            }
            all.addAll(entries(path, AuditFiles::isFinished));
            if (SegmentFiles.log(path).isEmpty()) {
                for (Path node : entries(path, Files::isDirectory)) {
                    all.addAll(entries(node, AuditFiles::isFinished));
                }
            }
        }
        return all;
    }

    /** A temporary file of a running node or export can vanish before it is read, and repeats another file. */
    private static boolean isFinished(Path file) {
        return Files.isRegularFile(file) && !PrivateFile.isTemporary(file);
    }

    private static List<Path> entries(Path directory, Predicate<Path> filter) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(filter).sorted().toList();
        }
    }

    /**
     * Lists all files. Tree sizes are read before log sizes, so that every listed anchor covers only listed records.
     */
    public List<Entry> list() throws IOException {
        List<Entry> all = new ArrayList<>(measured(SegmentFiles.tree(directory)));
        all.addAll(measured(SegmentFiles.log(directory)));
        Path checkpoint = directory.resolve(CHECKPOINT);
        if (Files.exists(checkpoint)) {
            all.addAll(measured(List.of(checkpoint)));
        }
        return all;
    }

    private List<Entry> measured(List<Path> files) {
        return files.stream()
                .map(file -> new Entry(file.getFileName().toString(), length(file)))
                .toList();
    }

    private long length(Path file) {
        String name = file.getFileName().toString();
        return growing.stream()
                .flatMap(segment -> segment.get().stream())
                .filter(segment -> segment.name().equals(name))
                .mapToLong(Segment::length)
                .findFirst()
                .orElseGet(() -> file.toFile().length());
    }

    /**
     * Returns the newest matching records. After a few seconds, returns those found so far.
     *
     * @param before only records with a lower sequence number are returned
     */
    public Page newest(Search search, long before, int limit) throws IOException {
        return new BackwardLogReader(search, before, limit).in(parts());
    }

    /** Reads the segments that exist now, from old to new. */
    public ForwardLogReader oldestFirst() throws IOException {
        return new ForwardLogReader(parts(), last(), true);
    }

    /** Like {@link #oldestFirst}, but skips no segment because of its time, which may be forged. */
    public ForwardLogReader everySegment() throws IOException {
        return new ForwardLogReader(parts(), last(), false);
    }

    /**
     * The files that a search and a {@link Verification} would treat differently. A search goes by their names and
     * places, and a verification by their content.
     */
    public List<Path> misplaced(String node) throws IOException {
        List<Path> searched = SegmentFiles.log(directory);
        Set<Path> misplaced = new TreeSet<>(searched);
        if (!searched.isEmpty() && Files.size(searched.getLast()) == 0) {
            misplaced.remove(searched.getLast());
        }
        LogFiles.of(List.of(directory))
                .nodes()
                .forEach((writer, parts) -> parts.forEach(part -> {
                    if (writer.equals(node)
                            && searched.contains(part.file())
                            && SegmentFiles.first(part.file()) == part.begin().sequence()) {
                        misplaced.remove(part.file());
                    } else {
                        misplaced.add(part.file());
                    }
                }));
        return List.copyOf(misplaced);
    }

    /** The oldest record that has not been deleted. */
    public Optional<RecordLine> oldest() throws IOException {
        List<Part> parts = parts();
        return parts.isEmpty() ? Optional.empty() : parts.getFirst().oldest();
    }

    private List<Part> parts() throws IOException {
        return SegmentFiles.log(directory).stream()
                .map(file -> new Part(file, SegmentFiles.first(file), length(file)))
                .toList();
    }

    /** The sequence number of the last record in this node's log; 0 if it is empty. */
    public long last() {
        return last.getAsLong();
    }

    /** @param reached the number of the last record that was examined */
    public record Following(List<AuditRecord> records, long reached) {}

    /**
     * The matching ones among the next {@code count} durable records after a number, oldest first.
     *
     * @throws AuditLogException if a line is not a valid record
     */
    public Following after(Search search, long after, int count) throws IOException, AuditLogException {
        long reached = Math.min(last(), after + count);
        List<AuditRecord> records = new ArrayList<>();
        if (reached > after) {
            new LogReader(directory)
                    .read(
                            after + 1,
                            reached,
                            (_, line) -> AuditRecord.parse(line)
                                    .filter(it -> search.matches(it) && !search.hides(it))
                                    .ifPresent(records::add));
        }
        return new Following(records, reached);
    }

    /** Reads up to {@code maxBytes} starting at {@code offset}; empty if the file does not exist. */
    public Optional<byte[]> read(String name, long offset, int maxBytes) throws IOException {
        Optional<Entry> entry =
                list().stream().filter(it -> it.name().equals(name)).findFirst();
        if (entry.isEmpty()) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(directory.resolve(name))) {
            // The checkpoint may have been replaced since it was listed.
            long size = name.equals(CHECKPOINT) ? channel.size() : entry.get().bytes();
            ByteBuffer bytes = ByteBuffer.allocate(Math.clamp(size - offset, 0, maxBytes));
            while (bytes.hasRemaining() && channel.read(bytes, offset + bytes.position()) >= 0) {
                // A read may return fewer bytes than requested.
            }
            return Optional.of(Arrays.copyOf(bytes.array(), bytes.position()));
        }
    }
}
