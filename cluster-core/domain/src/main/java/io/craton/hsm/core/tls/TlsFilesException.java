package io.craton.hsm.core.tls;

/** The TLS files cannot be used. The message is one line that names the file and does not quote its contents. */
public final class TlsFilesException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TlsFilesException(String message) {
        super(message);
    }

    TlsFilesException(String message, Throwable cause) {
        super(message, cause);
    }
}
