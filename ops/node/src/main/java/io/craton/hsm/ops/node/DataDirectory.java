package io.craton.hsm.ops.node;

import io.craton.hsm.ops.conversion.Conversion;
import io.craton.hsm.raft.RaftStartException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/**
 * An exclusive lock on a node's data directory. Two processes that share a directory would corrupt its log. The kernel
 * releases the lock when the process exits, even after a crash.
 */
final class DataDirectory implements AutoCloseable {
    private final FileChannel channel;

    private DataDirectory(FileChannel channel) {
        this.channel = channel;
    }

    /** Creates {@code directory} (mode 0700) if it is missing, and locks it. Refuses a format that this build can neither read nor convert. */
    static DataDirectory open(Path directory) throws NodeStartException {
        try {
            if (!Files.exists(directory)) {
                Files.createDirectory(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            Path raft = directory.resolve("raft");
            if (!Conversion.isDue(raft)) {
                new io.craton.hsm.raft.storage.DataDirectory(raft).requireFormat();
            }
            FileChannel channel = FileChannel.open(
                    directory.resolve("node.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                channel.close();
                throw new NodeStartException("data directory " + directory + " is in use by another process");
            }
            return new DataDirectory(channel);
        } catch (RaftStartException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeStartException("cannot use data directory " + directory + ": " + e, e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new IllegalStateException("the lock of the data directory could not be released", e);
        }
    }
}
