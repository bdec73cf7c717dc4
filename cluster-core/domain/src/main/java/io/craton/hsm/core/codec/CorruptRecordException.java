package io.craton.hsm.core.codec;

/**
 * A persisted record is unreadable because of corruption, a bug, or a newer format. The message reports ids and sizes,
 * never contents.
 */
public final class CorruptRecordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CorruptRecordException(String message) {
        super(message);
    }

    public CorruptRecordException(String message, Throwable cause) {
        super(message, cause);
    }
}
