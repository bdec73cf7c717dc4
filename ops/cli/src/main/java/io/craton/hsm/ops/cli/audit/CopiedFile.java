package io.craton.hsm.ops.cli.audit;

import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.file.AtomicFiles;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Lines;
import io.craton.hsm.formats.log.SegmentFiles;
import io.craton.hsm.ops.program.CliException;
import io.craton.hsm.ops.program.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** Brings one file of an {@link AuditCopy} up to date, and leaves it as it is if the node's file does not continue it. */
final class CopiedFile {
    /** Each read repeats this much of the copy. A record has the hash of its predecessor, so this covers all earlier ones. */
    static final int OVERLAP_BYTES = 16 * 1024;

    private static final int COMPARED_BYTES = 256 * 1024;
    private static final String COMPRESSED = ".gz";

    /** Reads a part of a file on the node. */
    interface Source {
        byte[] read(String name, long offset) throws CliException;
    }

    private CopiedFile() {}

    /**
     * Returns the number of new bytes.
     *
     * @param size the listed size, which is the end of a record. The file may have grown since
     */
    static long update(Path copy, long size, Source source) throws CliException, IOException {
        String name = name(copy);
        if (name.equals(AuditFiles.CHECKPOINT)) {
            // It may have been replaced since it was listed, so its listed size does not count.
            byte[] content = source.read(name, 0);
            PrivateFile.replace(copy, content);
            return content.length;
        }
        if (Files.exists(copy.resolveSibling(name + COMPRESSED))) {
            throw diverged(copy, "has an unfinished file in place of the finished one");
        }
        if (!SegmentFiles.isCompressed(copy)) {
            return Files.exists(copy) && Files.size(copy) == size ? 0 : extend(copy, name, size, source);
        }
        return Files.exists(copy) && Files.size(copy) == size && Files.notExists(plain(copy))
                ? 0
                : download(copy, size, source);
    }

    /**
     * Fails unless the node has everything in the newest file of a copy, or has deleted that file as too old.
     *
     * @param listed the sizes of the node's files of the same kind
     * @return the number of new bytes
     */
    static long compare(Path newest, Map<String, Long> listed, Source source) throws CliException, IOException {
        Long size = listed.get(name(newest));
        if (size != null) {
            return extend(newest, name(newest), size, source);
        }
        Path compressed = newest.resolveSibling(name(newest) + COMPRESSED);
        Long compressedSize = listed.get(name(compressed));
        if (compressedSize != null) {
            return download(compressed, compressedSize, source);
        }
        long end = end(newest);
        if (listed.isEmpty() || listed.keySet().stream().anyMatch(name -> SegmentFiles.first(Path.of(name)) < end)) {
            throw diverged(newest, "no longer has this file");
        }
        return 0;
    }

    /** The number of the first record or anchor after this file. */
    private static long end(Path file) throws IOException {
        boolean isTree = !Character.isDigit(name(file).charAt(0));
        long end = SegmentFiles.first(file);
        try (Lines lines = Lines.of(file)) {
            for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                end += !isTree || Anchor.isAnchor(line.get()) ? 1 : 0;
            }
        }
        return end;
    }

    /** Compares the end of the copy even if there is nothing to add. */
    private static long extend(Path copy, String name, long size, Source source) throws CliException, IOException {
        try (FileChannel file = FileChannel.open(
                copy,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            long from = file.size();
            if (from > size) {
                throw diverged(copy, "has a shorter file");
            }
            do {
                int overlap = (int) Math.min(file.size(), OVERLAP_BYTES);
                long offset = file.size() - overlap;
                byte[] known = Channels.newInputStream(file.position(offset)).readNBytes(overlap);
                byte[] part = source.read(name, offset);
                int usable = (int) Math.min(part.length, size - offset);
                if (usable < Math.min(overlap + 1, size - offset)) {
                    throw diverged(copy, "has a shorter file");
                }
                if (!Arrays.equals(known, 0, overlap, part, 0, overlap)) {
                    throw diverged(copy, "has other records in this file");
                }
                Channels.newOutputStream(file).write(part, overlap, usable - overlap);
            } while (file.size() < size);
            file.force(true);
            return size - from;
        }
    }

    /** A compressed file enters the copy only when it is complete, and begins with what it replaces. */
    private static long download(Path copy, long size, Source source) throws CliException, IOException {
        Path draft = PrivateFile.temporary(copy);
        try {
            var _ = extend(draft, name(copy), size, source);
            for (Path earlier : List.of(plain(copy), copy)) {
                if (Files.exists(earlier) && !beginsWith(draft, earlier)) {
                    throw diverged(earlier, "has other records in this file");
                }
            }
            AtomicFiles.move(draft, copy);
            Files.deleteIfExists(plain(copy));
            return size;
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static boolean beginsWith(Path compressed, Path earlier) throws IOException {
        try (InputStream old = Files.newInputStream(earlier);
                InputStream raw = Files.newInputStream(compressed);
                InputStream whole = SegmentFiles.isCompressed(earlier) ? raw : new GZIPInputStream(raw)) {
            for (byte[] part = old.readNBytes(COMPARED_BYTES); part.length > 0; part = old.readNBytes(COMPARED_BYTES)) {
                if (!Arrays.equals(part, whole.readNBytes(part.length))) {
                    return false;
                }
            }
            return true;
        }
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    private static Path plain(Path compressed) {
        return compressed.resolveSibling(name(compressed).replace(COMPRESSED, ""));
    }

    private static CliException diverged(Path copy, String how) {
        return new CliException(
                ExitCode.FAILED,
                copy + ": the node " + how
                        + ", so it has lost or changed records. Keep this copy as evidence, and export that node's log to a new directory");
    }
}
