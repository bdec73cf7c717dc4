package io.craton.hsm.core.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/** Replaces files atomically: after a crash, a file has either the old or the new content. */
public final class AtomicFiles {
    /** Mode 0600. */
    public static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /** Changes the owner or mode of a draft after it is written and before it is synced. */
    public interface DraftStep {
        void apply(Path draft) throws IOException;
    }

    private AtomicFiles() {}

    /** Writes the content with mode 0600 and syncs it to disk. Supports only one writer at a time. */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, content, OWNER_ONLY, _ -> {});
    }

    /** The same with other permissions, which the umask may reduce. */
    public static void replace(Path file, byte[] content, FileAttribute<?> permissions, DraftStep beforeSync)
            throws IOException {
        // The name is fixed, so that a crash leaves no secret in an unknown file. A leftover file is deleted rather
        // than overwritten, because it may have a different mode.
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(draft);
        try (FileChannel channel =
                FileChannel.open(draft, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), permissions)) {
            ByteBuffer left = ByteBuffer.wrap(content);
            while (left.hasRemaining()) {
                channel.write(left);
            }
            beforeSync.apply(draft);
            channel.force(true);
            move(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Renames a file or directory, and syncs its new parent. Replaces an existing file. */
    public static void move(Path from, Path to) throws IOException {
        moveWithoutSync(from, to);
        syncParent(to);
    }

    /** Like {@link #move}, but a crash may undo it. */
    public static void moveWithoutSync(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Makes the creation, renaming or deletion of an entry durable. */
    public static void syncParent(Path entry) throws IOException {
        Path parent = Objects.requireNonNull(entry.toAbsolutePath().getParent());
        try (FileChannel directory = FileChannel.open(parent, StandardOpenOption.READ)) {
            directory.force(true);
        }
    }
}
