package io.craton.hsm.audit;

import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.formats.log.TreeLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Appends checkpoints to a file, as JSON lines in the format of the tree copy. Intended for write-once storage. The
 * file is created with mode 0600.
 *
 * @param file its directory must exist
 */
public record CheckpointFile(Path file) implements CheckpointPublisher.Target {
    @Override
    public void put(Checkpoint.Signed checkpoint) throws IOException {
        byte[] line = new TreeLine.Head(checkpoint).text();
        // Start with a newline, in case a crash left a partial line.
        ByteBuffer bytes =
                ByteBuffer.allocate(1 + line.length).put((byte) '\n').put(line).flip();
        try (FileChannel channel = FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
    }

    @Override
    public String address() {
        return file.toString();
    }

    @Override
    public void close() {
        // The file is open only during a write.
    }
}
