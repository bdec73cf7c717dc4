package io.craton.hsm.ops.dev;

import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.setup.files.FileAccess;
import io.craton.hsm.ops.setup.files.SafeFiles;
import io.craton.hsm.ops.setup.files.SetupException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributes;
import java.time.Duration;

/**
 * The directory with all files of the node. It is the one of {@code --data}, or else a temporary one in memory, which
 * closing deletes. It is locked while it is open.
 */
final class DevDirectory implements AutoCloseable {
    private static final String PREFIX = "craton-dev-";

    private static final String LOCK = "dev.lock";

    /** Marks a directory of {@code --data}. */
    private static final String KEPT = "NOT-FOR-REAL-KEYS";

    private static final Path MEMORY = Path.of("/dev/shm");

    /** A container has only 64 MiB there, which the journal and the audit log of a long test would fill. */
    private static final long MIN_FREE_BYTES = 256L << 20;

    /** A younger directory may belong to a process that has not taken its lock yet. */
    private static final Duration ABANDONED_AFTER = Duration.ofSeconds(10);

    private final Path path;
    private final boolean isTemporary;
    private final FileChannel lock;

    private DevDirectory(Path path, boolean isTemporary) throws IOException {
        this.path = path;
        this.isTemporary = isTemporary;
        this.lock = FileChannel.open(
                path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        if (lock.tryLock() == null) {
            lock.close();
            throw new SetupException(path + " is in use by another \"craton-hsm dev\"");
        }
    }

    /** Also deletes the temporary directories of earlier runs that were killed. */
    static DevDirectory temporary() throws IOException {
        Path parent = Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() >= MIN_FREE_BYTES
                ? MEMORY
                : Path.of(System.getProperty("java.io.tmpdir", "/tmp"));
        DevDirectory own =
                new DevDirectory(Files.createTempDirectory(parent, PREFIX).toAbsolutePath(), true);
        try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "[0-9]*")) {
            for (Path other : all) {
                if (!other.getFileName().equals(own.path.getFileName())) {
                    own.deleteIfAbandoned(other);
                }
            }
        }
        return own;
    }

    private void deleteIfAbandoned(Path other) {
        try {
            PosixFileAttributes found =
                    Files.readAttributes(other, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (found.isDirectory()
                    && found.owner().equals(Files.getOwner(path))
                    && Files.exists(other.resolve(LOCK))
                    && Files.notExists(other.resolve(KEPT))
                    && found.lastModifiedTime()
                            .toInstant()
                            .plus(ABANDONED_AFTER)
                            .isBefore(TimeOfDay.CLOCK.instant())) {
                new DevDirectory(other, true).close();
            }
        } catch (IOException | SetupException _) {
            // It is in use, or another process is deleting it.
        }
    }

    /** Refuses a directory with anything else in it, above all that of a real node. */
    static DevDirectory kept(Path given) throws IOException {
        Path path = given.toAbsolutePath().normalize();
        if (Files.exists(path) && !Files.getOwner(path).equals(Files.getOwner(Path.of("/proc/self")))) {
            throw new SetupException(
                    path + " belongs to another user, who could redirect its files; choose a new directory");
        }
        if (Files.notExists(path.resolve(KEPT))
                && !SafeFiles.list(path).stream().allMatch(it -> it.endsWith("lost+found"))) {
            throw new SetupException(
                    path + " is not empty, and was not created by \"craton-hsm dev\"; choose a new directory");
        }
        SafeFiles.directory(path, FileAccess.PRIVATE);
        SafeFiles.write(
                path.resolve(KEPT), "The keys of \"craton-hsm dev\". They are not protected.\n", FileAccess.PRIVATE);
        return new DevDirectory(path, false);
    }

    Path path() {
        return path;
    }

    boolean isTemporary() {
        return isTemporary;
    }

    /** The group of the files that this process creates. */
    String group() throws IOException {
        return Files.readAttributes(path.resolve(LOCK), PosixFileAttributes.class)
                .group()
                .getName();
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (isTemporary) {
                SafeFiles.delete(path);
            }
        }
    }
}
