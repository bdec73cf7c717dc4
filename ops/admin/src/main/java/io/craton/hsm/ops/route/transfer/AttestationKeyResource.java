package io.craton.hsm.ops.route.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.formats.statement.AttestationException;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.ops.attest.AttestationService;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.key.CertificateNames;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Shows, certifies and replaces the cluster's attestation key. */
public final class AttestationKeyResource {
    /** @param subject a distinguished name; default: {@code CN=CLUSTER attestation} */
    record CsrRequest(@Nullable String subject) implements Route.OnRecord {}

    /** @param csr PEM */
    record Csr(String csr) {}

    /**
     * Has either a chain, or asks for a self-signed certificate.
     *
     * @param chain PEM: the certificate of the attestation key, followed by its CAs up to the root
     */
    record CertifyRequest(
            @Route.Digested @Nullable String chain,
            @Nullable Boolean selfSigned) implements Route.OnRecord {}

    /**
     * @param active the key that signs statements; absent until one is certified
     * @param pending the fingerprint of the key that waits for its certificate, if any
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Status(@Nullable Active active, @Nullable String pending) {}

    /**
     * @param fingerprint the SHA-256 of the public key
     * @param expires when the first certificate of the chain expires, in ISO 8601
     * @param root PEM of the certificate that verifiers trust
     */
    record Active(
            String fingerprint,
            String subject,
            String issuer,
            String expires,
            boolean expired,
            String chain,
            String root) {}

    /** A call of the service. */
    interface ServiceCall<R> {
        RouteResult<R> with(AttestationService service) throws AttestationException, UnavailableException;
    }

    private final NodeAccess node;

    public AttestationKeyResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.ATTESTATION_KEY_SHOW,
                        Nothing.class,
                        Status.class,
                        _ -> ask(node, AttestationKeyResource::status)),
                new Route<>(
                                AdminOperation.ATTESTATION_KEY_CSR,
                                CsrRequest.class,
                                Csr.class,
                                call -> csr(call.request()))
                        .describedAs(_ -> "Sign a certificate request for the next attestation key"),
                new Route<>(
                                AdminOperation.ATTESTATION_KEY_CERTIFY,
                                CertifyRequest.class,
                                Status.class,
                                call -> chain(call.request()).then(this::certify))
                        .describedBy(call -> chain(call.request()).then(this::describe)));
    }

    static <R> RouteResult<R> ask(NodeAccess node, ServiceCall<R> call) {
        Optional<AttestationService> service = node.attestation();
        try {
            return service.isEmpty() ? ServingNode.unavailable() : call.with(service.get());
        } catch (AttestationException e) {
            return RouteResult.refused(ProblemKind.CONFLICT, "The request failed: " + e.getMessage() + ".");
        } catch (UnavailableException e) {
            return RouteResult.refused(ProblemKind.UNAVAILABLE, "The request failed: " + e.getMessage() + ".");
        }
    }

    private static RouteResult<Status> status(AttestationService service) throws UnavailableException {
        AttestationKeys keys = service.keys();
        List<X509Certificate> chain = CertificatesPem.read(keys.chain());
        return RouteResult.of(new Status(
                keys.active()
                        .map(key -> new Active(
                                key.fingerprint(),
                                chain.getFirst().getSubjectX500Principal().getName(),
                                chain.getFirst().getIssuerX500Principal().getName(),
                                AttestationService.expiry(chain).toString(),
                                service.now().isAfter(AttestationService.expiry(chain)),
                                keys.chain(),
                                CertificatesPem.write(List.of(chain.getLast()))))
                        .orElse(null),
                keys.pending().map(AttestationKeys.Key::fingerprint).orElse(null)));
    }

    private RouteResult<Csr> csr(CsrRequest request) {
        String subject = request.subject();
        return subject == null
                ? ask(node, service -> RouteResult.of(new Csr(service.request(defaultSubject(service)))))
                : CertificateNames.subject(subject)
                        .then(name -> ask(node, service -> RouteResult.of(new Csr(service.request(name)))));
    }

    private static X500Principal defaultSubject(AttestationService service) {
        return new X500Principal("CN=" + Rdn.escapeValue(service.cluster()) + " attestation");
    }

    /** Empty for a self-signed certificate. */
    private static RouteResult<List<X509Certificate>> chain(CertifyRequest request) {
        String pem = Objects.requireNonNullElse(request.chain(), "");
        if (pem.isEmpty() != Objects.requireNonNullElse(request.selfSigned(), false)) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, "Specify either a chain or selfSigned.");
        }
        return certificates(pem, "The chain");
    }

    static RouteResult<List<X509Certificate>> certificates(String pem, String what) {
        try {
            return RouteResult.of(CertificatesPem.read(pem));
        } catch (IllegalArgumentException e) {
            return RouteResult.refused(ProblemKind.MALFORMED_REQUEST, what + " must consist of certificates in PEM.");
        }
    }

    private RouteResult<Status> certify(List<X509Certificate> chain) {
        return ask(node, service -> {
            if (chain.isEmpty()) {
                service.selfSign(defaultSubject(service));
            } else {
                service.certify(chain);
            }
            return status(service);
        });
    }

    private RouteResult<ChangeSummary> describe(List<X509Certificate> chain) {
        return ask(node, service -> {
            String words = chain.isEmpty()
                    ? "Sign statements with a new, self-signed attestation key"
                    : "Sign statements with the attestation key "
                            + service.check(chain).fingerprint() + " as "
                            + ChangeSummary.quote(
                                    chain.getFirst().getSubjectX500Principal().getName()) + " under the CA "
                            + ChangeSummary.quote(
                                    chain.getLast().getSubjectX500Principal().getName());
            return RouteResult.of(ChangeSummary.of(words
                    + service.keys()
                            .active()
                            .map(key -> ", instead of " + key.fingerprint())
                            .orElse("")));
        });
    }
}
