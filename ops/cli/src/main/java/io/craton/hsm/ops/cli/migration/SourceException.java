package io.craton.hsm.ops.cli.migration;

/** The source, or one of its objects, cannot be read. The message is a clause without secrets. */
public final class SourceException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final String WRONG_PIN = "the user PIN of the source token is incorrect";

    private final boolean isWrongPin;

    SourceException(String message) {
        this(message, false);
    }

    private SourceException(String message, boolean isWrongPin) {
        super(message);
        this.isWrongPin = isWrongPin;
    }

    static SourceException wrongPin() {
        return new SourceException(WRONG_PIN, true);
    }

    public boolean isWrongPin() {
        return isWrongPin;
    }
}
