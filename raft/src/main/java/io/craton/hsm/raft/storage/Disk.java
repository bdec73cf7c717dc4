package io.craton.hsm.raft.storage;

import io.craton.hsm.core.file.AtomicFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists, syncs, copies, moves and deletes directories. Every change passes a {@link FaultHook}, so that tests can fail
 * it.
 */
public final class Disk {
    /** Called before every step. It fails the step by throwing. */
    interface FaultHook {
        void beforeStep(String step) throws IOException;
    }

    /** The disk without injected faults. */
    public static final Disk REAL = new Disk(step -> {});

    /** How the operating system reports a sector that cannot be read. */
    static final String MEDIUM_ERROR = "Input/output error";

    private final FaultHook hook;

    Disk(FaultHook hook) {
        this.hook = hook;
    }

    /** The regular files directly in {@code directory}, sorted by name. */
    public static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isRegularFile).sorted().toList();
        }
    }

    /** The entries directly in {@code directory}, sorted by name; empty if the directory does not exist. */
    public static List<Path> entries(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** The parent directory of {@code path}, which must not be a root. */
    static Path parent(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent(), "a root directory");
    }

    /** @throws DamagedException if the medium cannot be read */
    static byte[] read(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /** A {@link DamagedException} if the medium is at fault, and otherwise {@code failure}. */
    static IOException unreadable(Path file, IOException failure) {
        return String.valueOf(failure.getMessage()).contains(MEDIUM_ERROR)
                ? new DamagedException("the file " + file + " cannot be read: " + MEDIUM_ERROR, failure)
                : failure;
    }

    /** Replaces a small file durably. After a crash or a failure, it has the old or the new content. One writer only. */
    void replace(Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        hook.beforeStep("write " + draft);
        try {
            Files.write(draft, content);
            sync(draft);
            AtomicFiles.moveWithoutSync(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
        sync(parent(file));
    }

    void createDirectories(Path directory) throws IOException {
        hook.beforeStep("make " + directory);
        Files.createDirectories(directory);
    }

    /**
     * Copies a closed database file by file and syncs the copy. Table files never change, so they are linked where the
     * file system can; the rest is copied.
     */
    public void copyDatabase(Path source, Path target) throws IOException {
        copy(source, target, name -> !name.endsWith(CheckpointStorage.MD5_SUFFIX));
    }

    /** Like {@link #copyDatabase}, but also copies the checksum files. */
    void copySnapshot(Path source, Path target) throws IOException {
        copy(source, target, _ -> true);
    }

    private void copy(Path source, Path target, Predicate<String> wanted) throws IOException {
        createDirectories(target);
        for (Path file : files(source)) {
            String name = file.getFileName().toString();
            if (!wanted.test(name)) {
                continue;
            }
            Path copy = target.resolve(name);
            hook.beforeStep("copy " + file);
            if (!name.endsWith(DatabaseFiles.TABLE_SUFFIX) || !linked(file, copy)) {
                Files.copy(file, copy);
            }
            sync(copy);
        }
        sync(target);
    }

    private static boolean linked(Path file, Path link) throws IOException {
        try {
            Files.createLink(link, file);
            return true;
        } catch (UnsupportedOperationException e) {
            return false;
        }
    }

    /** Renames a file or directory within one file system, and syncs the new parent directory. */
    void move(Path from, Path to) throws IOException {
        hook.beforeStep("move " + from);
        Files.move(from, to);
        sync(parent(to));
    }

    /** Forces a file or a directory's entries to the disk. */
    public void sync(Path path) throws IOException {
        hook.beforeStep("sync " + path);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Syncs a directory recursively. Skips files that were renamed in the meantime. */
    void syncAll(Path directory) throws IOException {
        for (Path entry : entries(directory)) {
            if (Files.isDirectory(entry)) {
                syncAll(entry);
            } else {
                syncIfThere(entry);
            }
        }
        sync(directory);
    }

    private void syncIfThere(Path file) throws IOException {
        try {
            sync(file);
        } catch (NoSuchFileException e) {
            // A temporary file: Ratis syncs it before renaming it.
        }
    }

    /** Deletes a directory recursively, if it exists. */
    public void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                hook.beforeStep("delete " + file);
                Files.delete(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException failure) throws IOException {
                if (failure != null) {
                    throw failure;
                }
                Files.delete(visited);
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
