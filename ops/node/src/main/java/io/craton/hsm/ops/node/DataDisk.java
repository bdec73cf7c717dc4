package io.craton.hsm.ops.node;

import io.craton.hsm.formats.file.PrivateFile;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The file system of a node's data directory. Each problem is one line for operators. Thread-safe.
 *
 * @param minFreeBytes with less space, the disk counts as full
 */
record DataDisk(Path directory, long minFreeBytes) {
    /** Twice what a replica reserves for its log, so that the space that a stopped replica returns is not enough. */
    private static final long BYTES_PER_REPLICA = 8L << 20;

    private static final int PROBE_BYTES = 4096;

    static DataDisk of(NodeConfiguration configuration) {
        return new DataDisk(
                configuration.node().dataDirectory(), (configuration.cluster().tokenGroups() + 1) * BYTES_PER_REPLICA);
    }

    /** Present if the disk is full. Writes nothing. */
    Optional<String> lackOfSpace() {
        File file = directory.toFile();
        long free = file.getUsableSpace();
        return file.getTotalSpace() > 0 && free < minFreeBytes
                ? Optional.of("the disk of " + directory + " is full; free space or enlarge the volume, but delete"
                        + " nothing in its directories raft and audit")
                : Optional.empty();
    }

    /** Present if the disk is full, or a small file cannot be written to it. Blocks. */
    Optional<String> problem() {
        return lackOfSpace().or(this::writeFailure);
    }

    private Optional<String> writeFailure() {
        Path probe = directory.resolve("write-probe");
        try {
            PrivateFile.replace(probe, new byte[PROBE_BYTES]);
            Files.deleteIfExists(probe);
            return Optional.empty();
        } catch (IOException e) {
            // The name of the temporary file differs each time.
            String reason = String.valueOf(e.getMessage()).replaceFirst(".*\\.new(: )?", "");
            return Optional.of("the disk of " + directory + " cannot be written ("
                    + (reason.isEmpty() ? e.getClass().getSimpleName() : reason) + ")");
        }
    }
}
