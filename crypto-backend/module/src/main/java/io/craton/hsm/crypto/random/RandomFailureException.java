package io.craton.hsm.crypto.random;

/** Random bytes are unavailable because a health test of the source or generator failed. The message names the test. */
public final class RandomFailureException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RandomFailureException(String message) {
        super(message);
    }
}
