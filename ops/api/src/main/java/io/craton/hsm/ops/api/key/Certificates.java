package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/** The requests that sign certificate requests and certificates with a key. */
public interface Certificates {
    /**
     * @param subject a distinguished name (RFC 4514), such as {@code CN=www.example.com,O=Example}
     * @param names subject alternative names, separated by commas or white space
     */
    record CsrRequest(String subject, @Nullable String names) implements AuditedRequest {}

    /** @param csr PEM */
    record Csr(String csr) {}

    /**
     * Issues a certificate, which replaces those that the key has.
     *
     * @param days the lifetime; default 365
     * @param authority whether the certificate is that of a root CA
     * @param force even if the key has a valid certificate that this one does not renew, such as one from a CA
     */
    record SelfSign(
            String subject,
            @Nullable String names,
            @Nullable Integer days,
            @Nullable Boolean authority,
            @Nullable Boolean force)
            implements AuditedRequest {}

    /**
     * @param certificate PEM
     * @param object the handle of the new certificate object
     */
    record SelfSigned(String certificate, String object) {}
}
