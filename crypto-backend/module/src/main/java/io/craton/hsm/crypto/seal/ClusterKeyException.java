package io.craton.hsm.crypto.seal;

/** The cluster key cannot be loaded. The message is a single line that says what failed and where. */
public final class ClusterKeyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ClusterKeyException(String message) {
        super(message);
    }

    ClusterKeyException(String message, Throwable cause) {
        super(message, cause);
    }
}
