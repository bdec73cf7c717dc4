package io.craton.hsm.raft.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The marker that creates a new cluster: an empty file {@code founding} in the Raft directory of each node, written
 * before the first start. A node removes it once all its groups exist. Without the marker, a node with an empty
 * directory waits for a leader to send it the data, because it may have lost its disk. The marker is in the data
 * directory so that moving the data away also removes it.
 */
public final class BootstrapMarker {
    public static final String FILE = "founding";

    private BootstrapMarker() {}

    /** Whether a Raft directory is missing, empty, or contains only the marker. */
    public static boolean hasNoData(Path dataDirectory) throws IOException {
        if (!Files.exists(dataDirectory)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(dataDirectory)) {
            return entries.allMatch(dataDirectory.resolve(FILE)::equals);
        }
    }

    /**
     * Writes and syncs the marker.
     *
     * @param dataDirectory the Raft directory of the node; created if missing
     * @throws IOException if the marker cannot be written
     */
    public static void create(Path dataDirectory) throws IOException {
        Files.createDirectories(dataDirectory);
        Path file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            Files.createFile(file);
        }
        Disk.REAL.sync(file);
        Disk.REAL.sync(dataDirectory);
    }
}
