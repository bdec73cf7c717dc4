package io.craton.hsm.core.shares;

/** A share is malformed or does not belong to a set. The message is for its holder, and contains nothing secret. */
public final class InvalidShareException extends Exception {
    private static final long serialVersionUID = 1;

    InvalidShareException(String message) {
        super(message);
    }
}
