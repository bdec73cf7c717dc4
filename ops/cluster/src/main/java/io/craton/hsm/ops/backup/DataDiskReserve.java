package io.craton.hsm.ops.backup;

import io.craton.hsm.audit.DiskReserve;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;

/** The space that backups leave free on the disk of a node's data, so that no operator can stop the node with them. */
final class DataDiskReserve {
    /** The node's own files get a twentieth of the disk beyond the audit log's {@link DiskReserve}, up to this total. */
    private static final long MAX_BYTES = 1L << 30;

    private static final int DISK_DIVISOR = 20;

    /** Work files up to this size may use the reserve, so that a node with a full disk can still expire backups. */
    private static final long SMALL_BYTES = 64L << 20;

    private DataDiskReserve() {}

    /**
     * As {@link #requireRoom}, for a cluster backup. Older ones expire only after its verification, which takes three
     * times its size. The last backup that fits must leave that much, and a margin.
     */
    static void requireRoomToKeep(Path directory, long bytes) throws IOException {
        requireRoom(directory, bytes);
        requireRoomToWork(directory, 4 * bytes);
    }

    /** As {@link #requireRoom}, for files that are deleted when a backup has been made or verified. */
    static void requireRoomToWork(Path directory, long bytes) throws IOException {
        if (bytes > SMALL_BYTES) {
            requireRoom(directory, bytes);
        }
    }

    /** @throws IOException with a message for operators, if this many more bytes would use the reserve */
    static void requireRoom(Path directory, long bytes) throws IOException {
        File disk = directory.toFile();
        long reserve = Math.min(DiskReserve.BYTES + disk.getTotalSpace() / DISK_DIVISOR, MAX_BYTES);
        if (disk.getTotalSpace() > 0 && disk.getUsableSpace() - bytes < reserve) {
            throw new IOException("the node needs " + ((reserve + bytes) >> 20) + " MiB of free space on the disk of "
                    + directory + "; delete old backups there, enlarge the volume, or keep backups on another disk");
        }
    }
}
