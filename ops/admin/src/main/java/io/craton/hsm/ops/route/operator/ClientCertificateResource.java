package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificateEnrolment;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificateState;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificatesChanged;
import io.craton.hsm.ops.api.operator.CertificateApi.ClientCertificate;
import io.craton.hsm.ops.api.operator.CertificateApi.ClientCertificates;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Route;
import java.security.cert.X509Certificate;
import java.util.List;

/** Lists when the certificates of operators and applications expire, and lets operators renew their own. */
public final class ClientCertificateResource {
    /** Keeps one operator from filling the registry. */
    static final int MAX_VALID_PER_OPERATOR = 4;

    /** How the names of the cluster's own CAs begin. Other CAs decide themselves how long their certificates last. */
    private static final String OWN_AUTHORITY = "CN=Craton HSM operators CA";

    private final NodeAccess node;

    public ClientCertificateResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(
                        CertificateApi.CLIENT_CERTIFICATE_LIST,
                        _ -> list(node.local().clientCertificates())),
                Route.of(CertificateApi.RENEW, this::renew).keptToOwnTokens());
    }

    private static ClientCertificates list(ClientCertificateService service) {
        return new ClientCertificates(service.list(TimeOfDay.CLOCK.instant()).stream()
                .map(it -> new ClientCertificate(
                        it.certificate().ofApplication() ? "application" : "operator",
                        it.certificate().name(),
                        it.certificate().serial(),
                        CertificateState.valueOf(it.state().name()),
                        Periods.instant(it.certificate().notAfterMillis())))
                .toList());
    }

    private CertificatesChanged renew(ApiCall<CertificateEnrolment> call) {
        return OperatorCertificateResource.withSettings(node, service -> {
            var rules = service.current();
            return OperatorCertificateResource.change(service, registry -> {
                EnrolledCertificate renewed = renewal(new CertificateDuties(rules, registry), call);
                return new Change<>(
                        List.of(new CertificateEvent.Enrolled(renewed)),
                        new CertificatesChanged(renewed.name(), renewed.serial(), "Renewed " + terms(renewed) + "."));
            });
        });
    }

    private static String terms(EnrolledCertificate certificate) {
        return "the certificate of operator " + quote(certificate.name()) + " until "
                + Periods.instant(certificate.notAfterMillis()) + ", with serial number " + certificate.serial();
    }

    private static EnrolledCertificate renewal(CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        EnrolledCertificate certificate = OperatorCertificateResource.parse(call.request(), call);
        CertificateDuties.refuseRevoked(duties.registry(), call);
        if (call.chain().isEmpty() || !keepsIdentity(duties, certificate, call)) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "You can only renew the certificate that you signed in with, with the same subject.");
        }
        X509Certificate current = call.chain().getFirst();
        if (duties.registry().find(current).isEmpty()
                && !current.getIssuerX500Principal().getName().startsWith(OWN_AUTHORITY)) {
            throw new Refusal(ProblemKind.NOT_ALLOWED, "Your certificate is from an external CA. Renew it there.");
        }
        if (!hasRoom(duties, certificate)) {
            throw new Refusal(
                    ProblemKind.FULL,
                    "This certificate is already enrolled, or there are too many valid ones. Wait until one"
                            + " expires, or ask a security officer to revoke them and to enrol a new one.");
        }
        return certificate.renewing(current, duties.registry());
    }

    private static boolean keepsIdentity(CertificateDuties duties, EnrolledCertificate certificate, ApiCall<?> call) {
        return call.caller().id().equals(certificate.holder())
                && call.caller().held().includes(duties.rolesOf(certificate))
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
