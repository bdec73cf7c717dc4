package io.craton.hsm.core.tls;

import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Explains in a log why a TLS connection from a client has failed. The JDK's own messages often do not. */
public final class TlsFailure {
    private static final Pattern ALERT_ABOUT_CERTIFICATE = Pattern.compile(
            "(?i)alert: (unknown_ca|(bad|unsupported)_certificate|certificate_(unknown|expired|revoked))");

    private TlsFailure() {}

    /** One line with the cause and, where one is known, the next step. */
    public static String describe(SSLException failure) {
        String message = withCause(failure);
        if (ALERT_ABOUT_CERTIFICATE.matcher(message).find()) {
            return "the client does not accept this node's certificate; check that it has the cluster's current CA"
                    + " certificate, and uses a host name or address that is in the node's certificate";
        }
        if (message.contains("Empty client certificate chain")) {
            return "the client has presented no certificate; configure one that this cluster has issued";
        }
        if (message.contains("PKIX path")) {
            return "the client's certificate is not accepted (" + message.replaceFirst(".*Exception: ", "")
                    + "); issue a new one from this cluster's CA";
        }
        if (message.contains("Unrecognized") || message.contains("protocol_version")) {
            return "the client does not use TLS 1.3, or TLS 1.2 at the KMIP port (" + message
                    + "); check that it is meant to connect to this port";
        }
        if (message.contains("no cipher suites in common")) {
            return "the client offers no cipher suite that this port accepts; an older KMIP product may need the setting"
                    + " kmip.older-cipher-suites = all";
        }
        if (message.contains("No supported signature algorithm")) {
            return "the client accepts only signatures that this port cannot make, such as those with SHA-1";
        }
        return message;
    }

    /** The JDK reports an unencrypted alert, as OpenSSL sends it, only as the cause of an "Unexpected exception". */
    private static String withCause(SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        Throwable cause = failure.getCause();
        // Jetty wraps that exception once more.
        if (cause instanceof SSLException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause == null || cause.getMessage() == null || message.contains(cause.getMessage())
                ? message
                : message + ": " + cause.getMessage();
    }
}
