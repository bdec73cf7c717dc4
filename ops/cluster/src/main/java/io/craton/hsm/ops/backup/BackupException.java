package io.craton.hsm.ops.backup;

import java.io.IOException;
import java.nio.file.NoSuchFileException;

/** A backup could not be created or read. The message is one line for the operator. */
public final class BackupException extends Exception {
    private static final long serialVersionUID = 1L;

    public BackupException(String message) {
        super(message);
    }

    public BackupException(String message, Throwable cause) {
        super(message, cause);
    }

    /** A failure of a disk or of the storage, while doing {@code what}. */
    static BackupException of(String what, IOException cause) {
        // The message of a file system exception is only the path.
        boolean hasReason = cause.getClass() == IOException.class;
        String reason = cause instanceof NoSuchFileException ? "no such file: " + cause.getMessage() : cause.toString();
        return new BackupException(what + ": " + (hasReason ? cause.getMessage() : reason), cause);
    }
}
