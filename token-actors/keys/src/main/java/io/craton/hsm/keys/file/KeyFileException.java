package io.craton.hsm.keys.file;

/** A key file cannot be read or written. The message is a clause for operators, and quotes no secrets. */
public final class KeyFileException extends Exception {
    private static final long serialVersionUID = 1L;

    private static final String WRONG_PASSWORD = "the password is wrong, or the file is damaged";

    KeyFileException(String message) {
        super(message);
    }

    static KeyFileException wrongPassword() {
        return new KeyFileException(WRONG_PASSWORD);
    }

    public boolean isWrongPassword() {
        return WRONG_PASSWORD.equals(getMessage());
    }

    static KeyFileException unsupported(String what) {
        return new KeyFileException(what + " is not supported");
    }
}
