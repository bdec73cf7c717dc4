package io.craton.hsm.formats.statement;

/** A statement cannot be signed or verified. The message is for operators, in lower case and without a full stop. */
public final class AttestationException extends Exception {
    private static final long serialVersionUID = 1L;

    public AttestationException(String message) {
        super(message);
    }

    public AttestationException(String message, Throwable cause) {
        super(message, cause);
    }
}
