package io.craton.hsm.ops.api.key;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.ShownAsDigest;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The operations on the cluster's attestation key. */
public final class AttestationApi {
    public static final Endpoint<Empty, Status> SHOW =
            new Endpoint<>(AdminOperation.ATTESTATION_KEY_SHOW, Empty.class, Status.class);
    public static final Endpoint<CsrRequest, Certificates.Csr> CSR =
            new Endpoint<>(AdminOperation.ATTESTATION_KEY_CSR, CsrRequest.class, Certificates.Csr.class);
    public static final Endpoint<CertifyRequest, Status> CERTIFY =
            new Endpoint<>(AdminOperation.ATTESTATION_KEY_CERTIFY, CertifyRequest.class, Status.class);

    /** @param subject a distinguished name; default: {@code CN=CLUSTER attestation} */
    public record CsrRequest(@Nullable String subject) implements AuditedRequest {}

    /**
     * Has either a chain, or asks for a self-signed certificate.
     *
     * @param chain PEM: the certificate of the attestation key, followed by its CAs up to the root
     * @param force lets a self-signed key replace one that has a valid certificate from a CA
     */
    public record CertifyRequest(
            @ShownAsDigest @Nullable String chain,
            @Nullable Boolean selfSigned,
            @Nullable Boolean force) implements AuditedRequest {}

    /**
     * @param active the key that signs statements; absent until one is certified
     * @param pending the fingerprint of the key that waits for its certificate, if any
     */
    public record Status(@Nullable Active active, @Nullable String pending) {}

    /**
     * @param fingerprint the SHA-256 of the public key
     * @param expires when the first certificate of the chain expires
     * @param root PEM of the certificate that verifiers trust
     */
    public record Active(
            String fingerprint,
            String subject,
            String issuer,
            Instant expires,
            boolean expired,
            String chain,
            String root) {}

    private AttestationApi() {}
}
