package io.craton.hsm.ops.setup.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/** Excludes other processes and threads from changing a directory. The thread that took it must close it. */
public final class DirectoryLock implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration RETRY = Duration.ofMillis(50);

    /** A file lock belongs to the process, and closing any channel of the file releases it. */
    private static final ReentrantLock THREADS = new ReentrantLock();

    private final FileChannel channel;

    private DirectoryLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Waits up to two minutes. The directory must exist, and this thread must not hold its lock already. */
    public static DirectoryLock take(Path directory) {
        Path file = directory.resolve(".lock");
        try {
            if (!THREADS.tryLock(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw busy(directory);
            }
            try {
                return new DirectoryLock(lock(file, directory));
            } catch (IOException | InterruptedException | RuntimeException e) {
                THREADS.unlock();
                throw e;
            }
        } catch (IOException e) {
            throw SafeFiles.failure("lock", directory, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SetupException("interrupted while waiting for " + file, e);
        }
    }

    private static FileChannel lock(Path file, Path directory) throws IOException, InterruptedException {
        FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(FileAccess.PRIVATE.ofFile()));
        try {
            long start = System.nanoTime();
            while (channel.tryLock() == null) {
                if (System.nanoTime() - start > PATIENCE.toNanos()) {
                    throw busy(directory);
                }
                Thread.sleep(RETRY);
            }
            return channel;
        } catch (IOException | InterruptedException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private static SetupException busy(Path directory) {
        return new SetupException("timed out after two minutes waiting for another command to finish in " + directory);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            THREADS.unlock();
        }
    }
}
