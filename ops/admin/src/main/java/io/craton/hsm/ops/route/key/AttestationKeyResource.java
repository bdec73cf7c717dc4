package io.craton.hsm.ops.route.key;

import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.formats.statement.AttestationKeys;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.certificate.CertificateText;
import io.craton.hsm.ops.api.key.AttestationApi;
import io.craton.hsm.ops.api.key.AttestationApi.Active;
import io.craton.hsm.ops.api.key.AttestationApi.CertifyRequest;
import io.craton.hsm.ops.api.key.AttestationApi.Status;
import io.craton.hsm.ops.api.key.Certificates;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** Shows, certifies and replaces the cluster's attestation key. */
public final class AttestationKeyResource {
    private final NodeAccess node;

    AttestationKeyResource(NodeAccess node) {
        this.node = node;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                Route.of(AttestationApi.SHOW, _ -> status(service(node))).keptToOwnTokens(),
                Route.of(AttestationApi.CSR, call -> csr(call.request().subject()))
                        .describedAs(_ -> "Sign a certificate request for the next attestation key"),
                Route.of(AttestationApi.CERTIFY, call -> certify(chain(call.request())))
                        .describedAs(call -> describe(chain(call.request()))));
    }

    public static AttestationService service(NodeAccess node) {
        return node.serving().attestation();
    }

    private static Status status(AttestationService service) {
        AttestationKeys keys = service.keys();
        List<X509Certificate> chain = CertificatesPem.read(keys.chain());
        return new Status(
                keys.active()
                        .map(key -> new Active(
                                key.fingerprint(),
                                chain.getFirst().getSubjectX500Principal().getName(),
                                chain.getFirst().getIssuerX500Principal().getName(),
                                AttestationService.expiry(chain),
                                service.now().isAfter(AttestationService.expiry(chain)),
                                keys.chain(),
                                CertificatesPem.write(List.of(chain.getLast()))))
                        .orElse(null),
                keys.pending().map(AttestationKeys.Key::fingerprint).orElse(null));
    }

    private Certificates.Csr csr(@Nullable String subject) {
        AttestationService service = service(node);
        return new Certificates.Csr(
                service.request(subject == null ? defaultSubject(service) : CertificateText.subject(subject)));
    }

    private static X500Principal defaultSubject(AttestationService service) {
        return CertificateText.subject("CN=" + Rdn.escapeValue(service.cluster()) + " attestation");
    }

    /** Empty for a self-signed certificate. */
    private List<X509Certificate> chain(CertifyRequest request) {
        String pem = Objects.requireNonNullElse(request.chain(), "");
        if (pem.isEmpty() != KeyCall.isSet(request.selfSigned())) {
            throw Refusal.malformed("Specify either a chain or selfSigned.");
        }
        if (pem.isEmpty() && !KeyCall.isSet(request.force())) {
            requireNoCertificateFromCa(service(node));
        }
        return CertificateText.certificates(pem, "The chain");
    }

    private static void requireNoCertificateFromCa(AttestationService service) {
        List<X509Certificate> present = CertificatesPem.read(service.keys().chain());
        if (present.size() > 1 && !service.now().isAfter(AttestationService.expiry(present))) {
            throw Refusal.conflict("The attestation key has a valid certificate from a CA, which verifiers rely on."
                            + " Nothing was changed. To replace both with a self-signed key, force it.")
                    .because(KeyRefusal.NOT_A_RENEWAL);
        }
    }

    private Status certify(List<X509Certificate> chain) {
        AttestationService service = service(node);
        if (chain.isEmpty()) {
            service.selfSign(defaultSubject(service));
        } else {
            service.certify(chain);
        }
        return status(service);
    }

    private String describe(List<X509Certificate> chain) {
        AttestationService service = service(node);
        String words = chain.isEmpty()
                ? "Sign statements with a new, self-signed attestation key"
                : "Sign statements with the attestation key "
                        + service.check(chain).fingerprint() + " as "
                        + Wording.quote(
                                chain.getFirst().getSubjectX500Principal().getName()) + " under the CA "
                        + Wording.quote(
                                chain.getLast().getSubjectX500Principal().getName());
        return words
                + service.keys()
                        .active()
                        .map(key -> ", instead of " + key.fingerprint())
                        .orElse("");
    }
}
