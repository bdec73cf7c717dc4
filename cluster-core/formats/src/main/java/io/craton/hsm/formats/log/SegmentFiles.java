package io.craton.hsm.formats.log;

import io.craton.hsm.core.audit.ChainHead;
import io.craton.hsm.core.audit.ChainLink;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.formats.file.PrivateFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The segment files of a node's log, each named after its first sequence number, with mode 0600. Holds no state in
 * memory.
 */
public final class SegmentFiles {
    /** Larger than any single write, and so than anything a crash can leave incomplete. */
    public static final long MAX_CUT_BYTES = 32 * 1024 * 1024;

    private static final String SUFFIX = ".jsonl";
    private static final String COMPRESSED = ".gz";
    private static final String TREE = "tree-";

    private final Path directory;
    private final String prefix;

    /** Creates {@code directory} if it is missing. */
    public SegmentFiles(Path directory) throws IOException {
        this(directory, "");
    }

    /** The files of a node's tree copy, in the log directory. Each is named after the tree size at its start. */
    public static SegmentFiles ofTree(Path directory) throws IOException {
        return new SegmentFiles(directory, TREE);
    }

    private SegmentFiles(Path directory, String prefix) throws IOException {
        this.directory = directory;
        this.prefix = prefix;
        if (!Files.exists(directory)) {
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            force(directory.toAbsolutePath().resolveSibling(".").normalize());
        }
    }

    /**
     * The position at which the log continues.
     *
     * @param file the last segment; empty if the next record starts a new one
     * @param length the length of its complete records
     * @param cutBytes the number of bytes left by a write that a crash interrupted
     */
    public record End(ChainHead head, Optional<Path> file, long length, long cutBytes) {}

    /** Lists the segments, oldest first. */
    public List<Path> list() throws IOException {
        return list(directory, prefix);
    }

    private static List<Path> list(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            Predicate<String> isSegment =
                    Pattern.compile(prefix + "\\d{18}\\.jsonl(\\.gz)?").asMatchPredicate();
            Set<Path> all = files.filter(
                            file -> isSegment.test(file.getFileName().toString()))
                    .collect(Collectors.toSet());
            return all.stream()
                    .filter(file -> isCompressed(file) || !all.contains(compressed(file)))
                    .sorted()
                    .toList();
        }
    }

    /** Lists the log segments without creating the directory. */
    static List<Path> log(Path directory) throws IOException {
        return list(directory, "");
    }

    /** Lists the tree segments without creating the directory. */
    static List<Path> tree(Path directory) throws IOException {
        return list(directory, TREE);
    }

    public static boolean isCompressed(Path segment) {
        return segment.getFileName().toString().endsWith(COMPRESSED);
    }

    private static Path compressed(Path segment) {
        return segment.resolveSibling(segment.getFileName() + COMPRESSED);
    }

    /** Opens a segment, even if it has been compressed since it was listed. */
    static Lines read(Path segment) throws IOException {
        return read(segment, 0);
    }

    /** Opens a segment at the first line that starts at or after {@code offset}, counted without compression. */
    static Lines read(Path segment, long offset) throws IOException {
        try {
            return Lines.from(segment, offset);
        } catch (NoSuchFileException e) {
            if (isCompressed(segment)) {
                throw e;
            }
            return Lines.from(compressed(segment), offset);
        }
    }

    /**
     * Compresses segments that are no longer appended to. A crash leaves the original, the compressed file or both; if both
     * exist, the compressed file is used.
     */
    public void compress(List<Path> closed) throws IOException {
        deleteUnfinished();
        for (Path segment : closed) {
            if (!isCompressed(segment) && Files.size(segment) > 0) {
                PrivateFile.replace(compressed(segment), out -> {
                    GZIPOutputStream packed = new FastGzipStream(out);
                    Files.copy(segment, packed);
                    packed.finish();
                });
            }
        }
        for (Path segment : list()) {
            if (isCompressed(segment)) {
                Files.deleteIfExists(
                        segment.resolveSibling(segment.getFileName().toString().replace(COMPRESSED, "")));
            }
        }
    }

    /** The default level takes twice as long, and compression is a large part of the cost of a record. */
    private static final class FastGzipStream extends GZIPOutputStream {
        FastGzipStream(OutputStream out) throws IOException {
            super(out, 64 * 1024);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    /** Deletes the temporary files of an interrupted compression. */
    private void deleteUnfinished() throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, prefix + "*" + SUFFIX + COMPRESSED + "-*.new")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /** The sequence number of a segment's first record, or the index of a tree file's first anchor. */
    public static long first(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replaceAll("\\D", ""));
    }

    /** Finds the end of the log in the newest segment, or in the previous one if a crash left the newest empty. */
    public End end(String node) throws IOException, AuditLogException {
        List<Path> files = list();
        long cut = 0;
        for (Path file : files.reversed()) {
            End end = end(file, node);
            cut += end.cutBytes();
            if (cut > MAX_CUT_BYTES) {
                throw changed(
                        file,
                        end.length(),
                        cut + " trailing bytes are not valid records; a crash cannot explain that many");
            }
            if (end.length() > 0) {
                // Never append to a compressed segment.
                return new End(end.head(), end.file().filter(it -> !isCompressed(it)), end.length(), cut);
            }
            if (file.equals(files.getFirst()) && first(file) != 1) {
                throw changed(file, 0, "the oldest file has no records, and the files before it are missing");
            }
            Files.delete(file);
            force(directory);
        }
        return new End(ChainHead.before(node), Optional.empty(), 0, cut);
    }

    private static AuditLogException changed(Path file, long after, @Nullable String why) {
        return new AuditLogException("the audit log was changed: " + file + ", after byte " + after + ": " + why);
    }

    private End end(Path file, String node) throws IOException, AuditLogException {
        ChainHead head = ChainHead.before(node);
        long whole = 0;
        try (Lines lines = Lines.of(file)) {
            Optional<byte[]> line = lines.next();
            while (line.isPresent()) {
                if (isUnwritten(line.get())) {
                    keepFrom(file, whole);
                    return new End(head, Optional.of(file), whole, Files.size(file) - whole);
                }
                head = whole == 0 ? start(file, node, line.get()) : head.after(line.get());
                whole = lines.wholeBytes();
                line = lines.next();
            }
            return new End(head, Optional.of(file), whole, lines.restBytes());
        } catch (CorruptRecordException e) {
            throw changed(file, whole, e.getMessage());
        }
    }

    /** A failing disk returns zeros too, so what is about to be cut off may contain acknowledged records. */
    private void keepFrom(Path file, long offset) throws IOException {
        if (Files.size(file) - offset > MAX_CUT_BYTES) {
            return;
        }
        String name = directory.getFileName() + "-" + first(file) + "-" + offset + CheckedFile.DAMAGED_SUFFIX;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(offset);
            PrivateFile.replace(directory.resolveSibling(name), in::transferTo);
        }
    }

    /** Blocks that a crash left unwritten read as zeros, and records never contain a zero byte. */
    private static boolean isUnwritten(byte[] line) {
        for (byte each : line) {
            if (each == 0) {
                return true;
            }
        }
        return false;
    }

    private static ChainHead start(Path file, String node, byte[] line) {
        ChainLink link = ChainLink.of(line);
        if (link.sequence() != first(file)) {
            throw new CorruptRecordException("it begins with record " + link.sequence());
        }
        return new ChainHead(node, link.sequence() - 1, link.previous()).after(line);
    }

    /** Reopens the last segment for appending, truncated to its complete records. */
    public Segment reopen(Path file, long length) throws IOException {
        Segment segment = new FileSegment(file, FileChannel.open(file, StandardOpenOption.WRITE), length);
        segment.truncate(length);
        return segment;
    }

    /** Creates the segment that starts with record {@code first}. */
    public Segment begin(long first) throws IOException {
        Path file = directory.resolve(prefix + String.format(Locale.ROOT, "%018d", first) + SUFFIX);
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try {
            force(directory);
            return new FileSegment(file, channel, 0);
        } catch (IOException e) {
            channel.close();
            Files.delete(file);
            throw e;
        }
    }

    private static void force(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
