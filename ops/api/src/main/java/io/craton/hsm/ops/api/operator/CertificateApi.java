package io.craton.hsm.ops.api.operator;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.ApiEnum;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import io.craton.hsm.ops.api.ShownAsDigest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on the certificates with which operators and applications connect. */
public final class CertificateApi {
    public static final Endpoint<Empty, OperatorCertificates> LIST =
            new Endpoint<>(AdminOperation.OPERATOR_CERTIFICATE_LIST, Empty.class, OperatorCertificates.class);
    public static final Endpoint<CertificateEnrolment, CertificatesChanged> CREATE = new Endpoint<>(
            AdminOperation.OPERATOR_CERTIFICATE_CREATE, CertificateEnrolment.class, CertificatesChanged.class);
    public static final Endpoint<RevocationRequest, CertificatesChanged> REVOKE = new Endpoint<>(
            AdminOperation.OPERATOR_CERTIFICATE_REVOKE, RevocationRequest.class, CertificatesChanged.class);
    public static final Endpoint<Empty, ClientCertificates> CLIENT_CERTIFICATE_LIST =
            new Endpoint<>(AdminOperation.CLIENT_CERTIFICATE_LIST, Empty.class, ClientCertificates.class);
    public static final Endpoint<CertificateEnrolment, CertificatesChanged> RENEW = new Endpoint<>(
            AdminOperation.OPERATOR_CERTIFICATE_RENEW, CertificateEnrolment.class, CertificatesChanged.class);

    /**
     * @param name the common name in the certificate
     * @param certificate self-signed, in PEM format, without its private key
     */
    public record CertificateEnrolment(
            String name, @ShownAsDigest String certificate) implements AuditedRequest {}

    /**
     * @param serial in hexadecimal. The certificate is revoked with its renewals and predecessors. Without it, all
     *     certificates that the operator has now are revoked.
     */
    public record RevocationRequest(String name, @Nullable String serial) implements AuditedRequest {}

    /**
     * @param fingerprint the SHA-256 of the certificate
     */
    public record EnrolledEntry(
            String name,
            String serial,
            String fingerprint,
            List<String> groups,
            List<String> roles,
            CertificateState state,
            Instant expires,
            String createdBy,
            Instant createdAt) {}

    /** @param serial empty if it covers all certificates that the operator had at that time */
    public record RevocationEntry(String name, String serial, String revokedBy, Instant revokedAt) {}

    /** The certificates of the configured CAs are not known to the cluster, and are not listed. */
    public record OperatorCertificates(List<EnrolledEntry> certificates, List<RevocationEntry> revocations) {}

    /**
     * @param serial in hexadecimal; empty if all certificates of the operator were revoked
     * @param relatedSerials of a revocation: other certificates that it has revoked, each with its renewals
     */
    public record CertificatesChanged(
            String name, String serial, @Nullable List<String> relatedSerials, String words)
            implements AuditedResponse, HasMessage {
        public CertificatesChanged(String name, String serial, String words) {
            this(name, serial, null, words);
        }
    }

    public enum CertificateState implements ApiEnum {
        VALID,
        EXPIRED,
        /** Its holder has one that lasts longer. */
        RENEWED,
        REVOKED
    }

    /**
     * @param type {@code operator} or {@code application}
     */
    public record ClientCertificate(String type, String name, String serial, CertificateState state, Instant expires) {}

    /** @param certificates the one that expires first comes first; that of a CA is listed once it has been used */
    public record ClientCertificates(List<ClientCertificate> certificates) {}

    private CertificateApi() {}
}
