package io.craton.hsm.audit;

import java.nio.file.Path;
import java.util.function.LongSupplier;

/** The disk space that a growing audit file leaves for the node's other data. Not thread-safe. */
public final class DiskReserve {
    public static final long BYTES = 256L * 1024 * 1024;

    /** The free space is read again after this much has been written. */
    private static final long CHECK_BYTES = 8L * 1024 * 1024;

    static final String REACHED = "its disk has less than " + (BYTES >> 20) + " MiB free";

    private final LongSupplier freeBytes;
    private long allowedBytes;

    DiskReserve(LongSupplier freeBytes) {
        this.freeBytes = freeBytes;
    }

    /** Avoids FileStore, which the JDK cannot look up inside a chroot. */
    static DiskReserve of(Path directory) {
        return new DiskReserve(directory.toFile()::getUsableSpace);
    }

    /** Whether more may be written. */
    boolean hasRoom() {
        if (allowedBytes <= 0 && freeBytes.getAsLong() >= BYTES) {
            allowedBytes = CHECK_BYTES;
        }
        return allowedBytes > 0;
    }

    void wrote(long bytes) {
        allowedBytes -= bytes;
    }
}
