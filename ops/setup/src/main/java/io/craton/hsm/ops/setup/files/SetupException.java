package io.craton.hsm.ops.setup.files;

/** A failure that the user can correct. The message is one line, says what to do and contains no secret. */
public final class SetupException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SetupException(String message) {
        super(message);
    }

    public SetupException(String message, Throwable cause) {
        super(message, cause);
    }
}
