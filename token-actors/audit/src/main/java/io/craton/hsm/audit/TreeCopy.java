package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Anchor;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.audit.CompactRange;
import io.craton.hsm.core.codec.CorruptRecordException;
import io.craton.hsm.formats.file.CheckedFile;
import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.Lines;
import io.craton.hsm.formats.log.Segment;
import io.craton.hsm.formats.log.SegmentFiles;
import io.craton.hsm.formats.log.TreeLine;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's append-only copy of the cluster's tree. Each file starts with the tree so far ({@link TreeLine.Begin}),
 * followed by anchors and signed checkpoints. The copy lets this node detect a rewritten tree. Not thread-safe unless
 * noted.
 */
final class TreeCopy implements AutoCloseable {
    /** The limit per file. The newest file is read at startup. */
    private static final int MAX_ANCHORS = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(TreeCopy.class);

    private final SegmentFiles files;
    private final Path note;
    private final DiskReserve reserve;
    private CompactRange range = CompactRange.EMPTY;
    private long begin;
    private volatile @Nullable Segment segment;

    /** Whether a failed write may have left partial data. */
    private boolean torn;

    private TreeCopy(SegmentFiles files, Path note, DiskReserve reserve) {
        this.files = files;
        this.note = note;
        this.reserve = reserve;
    }

    /** Opens the copy in {@code directory}. A damaged file is set aside, and the copy continues from the one before. */
    static TreeCopy open(Path directory) throws IOException {
        SegmentFiles files = SegmentFiles.ofTree(directory);
        TreeCopy copy = new TreeCopy(files, directory.resolve(AuditFiles.CHECKPOINT), DiskReserve.of(directory));
        for (Path file : files.list().reversed()) {
            try {
                if (copy.read(file)) {
                    return copy;
                }
                // A crash left the file without a first line.
                Files.delete(file);
            } catch (AuditLogException e) {
                LOG.error("ALARM: {}", e.getMessage());
                CheckedFile.setAside(file);
                return open(directory);
            }
        }
        return copy;
    }

    /**
     * Loads a file and truncates a partial last line, which is later rewritten from the cluster's state.
     *
     * @return whether the copy continues after this file
     */
    private boolean read(Path file) throws IOException, AuditLogException {
        long whole = 0;
        try (Lines lines = Lines.of(file)) {
            for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
                TreeLine next = TreeLine.parse(line.get());
                range = next.after(range);
                if (next instanceof TreeLine.Begin) {
                    begin = range.size();
                }
                whole = lines.wholeBytes();
            }
        } catch (CorruptRecordException | ZipException | EOFException e) {
            throw new AuditLogException(
                    "the copy of the audit tree was changed: " + file + ", after byte " + whole + ": " + e.getMessage(),
                    e);
        }
        if (SegmentFiles.isCompressed(file)) {
            // The files after it are gone. It cannot be appended to, and without anchors its successor has its name.
            return range.size() > begin;
        }
        if (whole > 0) {
            segment = files.reopen(file, whole);
        }
        return whole > 0;
    }

    /** The file being appended to; empty before the first write. Thread-safe. */
    Optional<Segment> newest() {
        return Optional.ofNullable(segment);
    }

    /** The part of the tree copied so far. */
    CompactRange range() {
        return range;
    }

    /**
     * Appends the new anchors of {@code tree}.
     *
     * @return false if {@code tree} does not extend this copy; no anchors are appended then
     */
    boolean follow(AuditTree tree) throws IOException {
        if (tree.size() < range.size()) {
            return false;
        }
        if (range.size() < tree.before().size()) {
            LOG.warn(
                    "this node missed anchors {} to {} of the audit tree while it was offline; other nodes have them",
                    range.size(),
                    tree.before().size() - 1);
            begin(tree.before());
        }
        List<Anchor.Signed> newAnchors = tree.recent()
                .subList(
                        (int) (range.size() - tree.before().size()),
                        tree.recent().size());
        CompactRange next = range;
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (Anchor.Signed anchor : newAnchors) {
            next = next.plus(anchor.leaf());
            lines.writeBytes(anchor.line().toByteArray());
            lines.write('\n');
        }
        if (!next.equals(tree.range())) {
            return false;
        }
        if (!newAnchors.isEmpty()) {
            if (segment == null || range.size() - begin >= MAX_ANCHORS) {
                begin(range);
            }
            write(lines.toByteArray());
            range = next;
        }
        return true;
    }

    /** Appends a checkpoint that has enough signatures, and also stores it as the latest note. */
    void add(Checkpoint.Signed checkpoint) throws IOException {
        if (segment == null) {
            begin(range);
        }
        write(new TreeLine.Head(checkpoint).text());
        PrivateFile.replace(note, checkpoint.text().getBytes(StandardCharsets.UTF_8));
    }

    private void begin(CompactRange before) throws IOException {
        Segment open = segment;
        segment = null;
        if (open != null) {
            open.close();
        }
        segment = files.begin(before.size());
        torn = false;
        range = before;
        begin = before.size();
    }

    private void write(byte[] lines) throws IOException {
        Segment open = segment;
        if (open == null) {
            throw new IOException("no file of the audit tree is open");
        }
        if (!reserve.hasRoom()) {
            throw new IOException("the copy of the audit tree cannot be written, because " + DiskReserve.REACHED);
        }
        if (torn) {
            open.truncate(open.length());
        }
        torn = true;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (open.length() == 0) {
            bytes.writeBytes(new TreeLine.Begin(range).text());
        }
        bytes.writeBytes(lines);
        open.append(ByteBuffer.wrap(bytes.toByteArray()));
        reserve.wrote(bytes.size());
        torn = false;
    }

    @Override
    public void close() throws IOException {
        Segment open = segment;
        if (open != null) {
            open.close();
        }
    }
}
