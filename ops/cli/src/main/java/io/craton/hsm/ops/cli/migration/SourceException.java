package io.craton.hsm.ops.cli.migration;

/** The source, or one of its objects, cannot be read. The message is a clause without secrets. */
public final class SourceException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final String WRONG_PIN = "the user PIN of the source token is incorrect";

    SourceException(String message) {
        super(message);
    }

    static SourceException wrongPin() {
        return new SourceException(WRONG_PIN);
    }

    public boolean isWrongPin() {
        return WRONG_PIN.equals(getMessage());
    }
}
