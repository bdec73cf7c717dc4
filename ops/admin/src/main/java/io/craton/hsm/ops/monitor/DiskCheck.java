package io.craton.hsm.ops.monitor;

import io.craton.hsm.ops.alerts.AlertBoard.DiskSpace;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.config.AlertSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.Optional;

/** Checks the free space for this node's data directory. Not thread-safe. */
final class DiskCheck {
    /** The disk is almost full below this fraction of the threshold. */
    private static final int ALMOST_FULL_DIVISOR = 5;

    /** An alert ends only when the space exceeds its threshold by this fraction, because logs grow and are cut. */
    private static final int MARGIN_DIVISOR = 10;

    private static final int MEGABYTE_BITS = 20;

    private final String node;
    private final Path directory;
    private final AlertSettings settings;
    private Optional<AlertKind> last = Optional.empty();

    DiskCheck(String node, Path directory, AlertSettings settings) {
        this.node = node;
        this.directory = directory;
        this.settings = settings;
    }

    /** Empty if the file system does not report its size. */
    Optional<DiskSpace> measure() {
        File file = directory.toFile();
        long total = file.getTotalSpace();
        return total <= 0 ? Optional.empty() : Optional.of(new DiskSpace(file.getUsableSpace(), total));
    }

    Optional<Finding> check(DiskSpace space) {
        long low = Math.min(space.totalBytes() / 100 * settings.diskFreePercent(), settings.diskFreeBytes());
        boolean wasAlmostFull = last.equals(Optional.of(AlertKind.DISK_ALMOST_FULL));
        if (isBelow(space, low / ALMOST_FULL_DIVISOR, wasAlmostFull)) {
            last = Optional.of(AlertKind.DISK_ALMOST_FULL);
        } else {
            last = isBelow(space, low, last.isPresent()) ? Optional.of(AlertKind.DISK_SPACE_LOW) : Optional.empty();
        }
        return last.map(kind -> Finding.local(
                kind,
                node,
                (space.freeBytes() >> MEGABYTE_BITS) + " of " + (space.totalBytes() >> MEGABYTE_BITS)
                        + " MiB are free for " + directory + "."));
    }

    private static boolean isBelow(DiskSpace space, long threshold, boolean wasBelow) {
        return space.freeBytes() < threshold + (wasBelow ? threshold / MARGIN_DIVISOR : 0);
    }
}
