package io.craton.hsm.crypto.memory;

/** Memory cannot be locked, or the limit is reached. The message is a single line that says which. */
public final class SecretMemoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SecretMemoryException(String message) {
        super(message);
    }
}
