package io.craton.hsm.ops.backup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs how far a pass over a large backup has come. A small one logs nothing. Not thread-safe. */
final class BackupProgress {
    private static final long STEP_BYTES = 256L << 20;
    private static final Logger LOG = LoggerFactory.getLogger(BackupProgress.class);

    private final String activity;
    private final long totalBytes;
    private long doneBytes;

    /** @param activity such as "writing" */
    BackupProgress(String activity, long totalBytes) {
        this.activity = activity;
        this.totalBytes = totalBytes;
        announce(activity, totalBytes);
    }

    /** For a pass that cannot be counted. */
    static void announce(String activity, long totalBytes) {
        if (totalBytes >= STEP_BYTES) {
            LOG.info("{} a backup of {} MiB", activity, totalBytes >> 20);
        }
    }

    void add(long bytes) {
        if ((doneBytes + bytes) / STEP_BYTES > doneBytes / STEP_BYTES) {
            LOG.info("{} a backup: {} of {} MiB", activity, (doneBytes + bytes) >> 20, totalBytes >> 20);
        }
        doneBytes += bytes;
    }
}
