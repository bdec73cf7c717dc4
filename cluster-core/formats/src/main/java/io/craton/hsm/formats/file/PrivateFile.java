package io.craton.hsm.formats.file;

import io.craton.hsm.core.file.AtomicFiles;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files that only their owner can access (mode 0600). */
public final class PrivateFile {
    private static final String TEMPORARY_SUFFIX = ".new";

    private PrivateFile() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** {@link #replace(Path, Content)} with these bytes. */
    public static void replace(Path file, byte[] content) throws IOException {
        replace(file, out -> out.write(content));
    }

    /**
     * Replaces the file atomically and durably: after a crash it has either the old or the new content. Creates the
     * parent directory if it is missing.
     */
    public static void replace(Path file, Content content) throws IOException {
        Path absolute = file.toAbsolutePath();
        Path directory = absolute.resolveSibling(".").normalize();
        Files.createDirectories(directory);
        Path written = temporary(absolute);
        try {
            try (FileChannel channel = FileChannel.open(written, StandardOpenOption.WRITE);
                    OutputStream out = new BufferedOutputStream(new Syncing(channel))) {
                content.writeTo(out);
                out.flush();
                channel.force(true);
            }
            AtomicFiles.move(written, absolute);
        } finally {
            Files.deleteIfExists(written);
        }
    }

    /** Creates an empty file next to {@code file}, which the caller moves there or deletes. */
    public static Path temporary(Path file) throws IOException {
        return Files.createTempFile(
                file.toAbsolutePath().resolveSibling(".").normalize(),
                file.getFileName() + "-",
                TEMPORARY_SUFFIX,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Whether the file is one that {@link #replace} is writing, or has left behind in a crash. */
    public static boolean isTemporary(Path file) {
        return file.toString().endsWith(TEMPORARY_SUFFIX);
    }

    /** Syncs a large file as it grows. One sync of gigabytes would delay all other syncs on the disk. */
    private static final class Syncing extends FilterOutputStream {
        private static final long STEP_BYTES = 8L << 20;

        private final FileChannel channel;
        private long unsyncedBytes;

        Syncing(FileChannel channel) {
            super(Channels.newOutputStream(channel));
            this.channel = channel;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            out.write(bytes, offset, length);
            unsyncedBytes += length;
            if (unsyncedBytes >= STEP_BYTES) {
                channel.force(false);
                unsyncedBytes = 0;
            }
        }
    }
}
