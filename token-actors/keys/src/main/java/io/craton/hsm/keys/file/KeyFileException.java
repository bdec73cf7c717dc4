package io.craton.hsm.keys.file;

/** A key file cannot be read or written. The message is a clause for operators, and quotes no secrets. */
public final class KeyFileException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String WRONG_PASSWORD = "the password is wrong, or the file is damaged";

    private final boolean isWrongPassword;

    KeyFileException(String message) {
        this(message, false);
    }

    private KeyFileException(String message, boolean isWrongPassword) {
        super(message);
        this.isWrongPassword = isWrongPassword;
    }

    static KeyFileException wrongPassword() {
        return new KeyFileException(WRONG_PASSWORD, true);
    }

    public boolean isWrongPassword() {
        return isWrongPassword;
    }

    static KeyFileException unsupported(String what) {
        return new KeyFileException(what + " is not supported");
    }
}
