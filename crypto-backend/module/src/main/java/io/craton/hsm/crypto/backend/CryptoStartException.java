package io.craton.hsm.crypto.backend;

/** The module cannot start. The message is a single line that says what failed and where. */
public final class CryptoStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CryptoStartException(String message) {
        super(message);
    }

    public CryptoStartException(String message, Throwable cause) {
        super(message, cause);
    }
}
