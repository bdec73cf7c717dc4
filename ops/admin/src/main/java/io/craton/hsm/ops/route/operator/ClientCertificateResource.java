package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.ops.route.ChangeSummary.quote;

import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorEntry;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.operator.OperatorCertificateResource.CertificateEnrolment;
import io.craton.hsm.ops.route.operator.OperatorCertificateResource.CertificatesChanged;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Lists when the certificates of operators and applications expire, and lets operators renew their own. */
public final class ClientCertificateResource {
    /** Keeps one operator from filling the registry. */
    static final int MAX_VALID_PER_OPERATOR = 4;

    /** How the names of the cluster's own CAs begin. Other CAs decide themselves how long their certificates last. */
    private static final String OWN_AUTHORITY = "CN=Craton HSM operators CA";

    /**
     * @param type {@code operator} or {@code application}
     * @param state {@code valid}, {@code expired}, {@code revoked}, or {@code renewed} if its holder has one that lasts
     *     longer
     */
    record ClientCertificate(String type, String name, String serial, String state, String expires) {}

    /** @param certificates the one that expires first comes first; that of a CA is listed once it has been used */
    record ClientCertificates(List<ClientCertificate> certificates) {}

    private final NodeAccess node;

    public ClientCertificateResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.CLIENT_CERTIFICATE_LIST,
                        Nothing.class,
                        ClientCertificates.class,
                        _ -> node.clientCertificates()
                                .map(service -> RouteResult.of(list(service)))
                                .orElseGet(ServingNode::unavailable)),
                new Route<>(
                                AdminOperation.OPERATOR_CERTIFICATE_RENEW,
                                CertificateEnrolment.class,
                                CertificatesChanged.class,
                                this::renew)
                        .describedBy(call -> OperatorCertificateResource.ifEnabled(
                                node,
                                service -> renewal(CertificateDuties.of(service), call)
                                        .then(it -> RouteResult.of(ChangeSummary.of("Renew " + terms(it)))))));
    }

    private static ClientCertificates list(ClientCertificateService service) {
        return new ClientCertificates(service.list(Instant.now()).stream()
                .map(it -> new ClientCertificate(
                        it.certificate().ofApplication() ? "application" : "operator",
                        it.certificate().name(),
                        it.certificate().serial(),
                        it.state().name().toLowerCase(Locale.ROOT),
                        OperatorEntry.time(it.certificate().notAfterMillis())))
                .toList());
    }

    private RouteResult<CertificatesChanged> renew(ApiCall<CertificateEnrolment> call) {
        return OperatorCertificateResource.ifEnabled(node, service -> {
            var rules = service.current();
            return service.certificates().change(registry -> {
                RouteResult<EnrolledCertificate> checked = renewal(new CertificateDuties(rules, registry), call);
                return new Change<>(
                        checked instanceof RouteResult.Value<EnrolledCertificate>(var certificate)
                                ? List.of(new CertificateEvent.Enrolled(certificate))
                                : List.of(),
                        checked.then(it -> RouteResult.of(new CertificatesChanged("Renewed " + terms(it) + "."))));
            });
        });
    }

    private static String terms(EnrolledCertificate certificate) {
        return "the certificate of operator " + quote(certificate.name()) + " until "
                + OperatorEntry.time(certificate.notAfterMillis()) + ", with serial number " + certificate.serial();
    }

    private static RouteResult<EnrolledCertificate> renewal(
            CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        return OperatorCertificateResource.parse(call.request(), call).then(certificate -> {
            if (CertificateDuties.isRevoked(duties.registry(), call)) {
                return CertificateDuties.revoked();
            }
            if (call.chain().isEmpty() || !keepsIdentity(duties, certificate, call)) {
                return RouteResult.refused(
                        ProblemKind.NOT_ALLOWED,
                        "You can only renew the certificate that you signed in with, with the same subject.");
            }
            X509Certificate current = call.chain().getFirst();
            if (duties.registry().find(current).isEmpty()
                    && !current.getIssuerX500Principal().getName().startsWith(OWN_AUTHORITY)) {
                return RouteResult.refused(
                        ProblemKind.NOT_ALLOWED, "Your certificate is from an external CA. Renew it there.");
            }
            return hasRoom(duties, certificate)
                    ? RouteResult.of(certificate.renewing(current, duties.registry()))
                    : RouteResult.refused(
                            ProblemKind.FULL,
                            "This certificate is already enrolled, or there are too many valid ones. Ask a security"
                                    + " officer to revoke one that is not needed, by its serial number.");
        });
    }

    private static boolean keepsIdentity(CertificateDuties duties, EnrolledCertificate certificate, ApiCall<?> call) {
        return call.caller().id().equals(certificate.holder())
                && call.caller().roles().containsAll(duties.rolesOf(certificate))
                && certificate.hasSubjectOf(call.chain().getFirst());
    }

    private static boolean hasRoom(CertificateDuties duties, EnrolledCertificate certificate) {
        long now = certificate.createdMillis();
        return duties.registry().find(certificate.fingerprint()).isEmpty()
                && duties.registry().hasRoomToEnrol(now)
                && duties.registry().enrolled().stream()
                                .filter(it -> it.name().equals(certificate.name()) && it.isValid(now))
                                .count()
                        < MAX_VALID_PER_OPERATOR;
    }
}
