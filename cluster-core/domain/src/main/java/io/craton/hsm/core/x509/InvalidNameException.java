package io.craton.hsm.core.x509;

/** A name cannot be put into a certificate. The message is a sentence for operators. */
public final class InvalidNameException extends Exception {
    private static final long serialVersionUID = 1L;

    static final int MAX_NAMES = 100;
    static final int MAX_NAME_CHARS = 1_024;

    private static final String TOO_LARGE =
            "A request can have " + MAX_NAMES + " names of up to " + MAX_NAME_CHARS + " characters.";

    private final boolean isTooLarge;

    InvalidNameException(String message) {
        this(message, false);
    }

    private InvalidNameException(String message, boolean isTooLarge) {
        super(message);
        this.isTooLarge = isTooLarge;
    }

    static InvalidNameException tooLarge() {
        return new InvalidNameException(TOO_LARGE, true);
    }

    /** Whether there are too many names, or one is too long. */
    public boolean isTooLarge() {
        return isTooLarge;
    }
}
