package io.craton.hsm.formats.log;

/** The audit log cannot be used. The message is one line that gives the cause and the remedy. */
public final class AuditLogException extends Exception {
    private static final long serialVersionUID = 1L;

    public AuditLogException(String message) {
        super(message);
    }

    public AuditLogException(String message, Throwable cause) {
        super(message, cause);
    }
}
