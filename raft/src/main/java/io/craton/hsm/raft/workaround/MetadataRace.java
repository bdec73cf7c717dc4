package io.craton.hsm.raft.workaround;

import java.nio.file.NoSuchFileException;

/**
 * In Ratis 3.3.0, two threads can replace the metadata of a new group at the same time through one temporary file. The
 * second thread then fails because the file is gone, and the start must be repeated.
 */
public final class MetadataRace {
    private MetadataRace() {}

    public static boolean isCauseOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof NoSuchFileException
                    && String.valueOf(cause.getMessage()).contains("raft-meta.conf.tmp")) {
                return true;
            }
        }
        return false;
    }
}
