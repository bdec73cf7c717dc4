package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.ops.route.ChangeSummary.quote;

import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.certificate.CertificateRevocation;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Clearance;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.OperatorEntry;
import io.craton.hsm.ops.route.OptionalServices;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Enrols, revokes and lists the certificates of operators. */
public final class OperatorCertificateResource {
    private static final int MAX_PEM_CHARS = 8_192;

    /**
     * @param name the common name in the certificate
     * @param certificate self-signed, in PEM format, without its private key
     */
    record CertificateEnrolment(String name, @Route.Digested String certificate) implements Route.OnRecord {}

    /** @param serial in hexadecimal; without it, all certificates that the operator has now are revoked */
    record RevocationRequest(String name, @Nullable String serial) implements Route.OnRecord {}

    /**
     * @param fingerprint the SHA-256 of the certificate
     * @param state {@code valid}, {@code expired} or {@code revoked}
     */
    record EnrolledEntry(
            String name,
            String serial,
            String fingerprint,
            List<String> groups,
            List<String> roles,
            String state,
            String expires,
            String createdBy,
            String createdAt) {}

    /** @param serial empty if it covers all certificates that the operator had at that time */
    record RevocationEntry(String name, String serial, String revokedBy, String revokedAt) {}

    /** The certificates of the configured CAs are not known to the cluster, and are not listed. */
    record OperatorCertificates(List<EnrolledEntry> certificates, List<RevocationEntry> revocations) {}

    /** @param words the result, for people and for the audit log */
    record CertificatesChanged(String words) implements Route.ResultOnRecord {}

    private final NodeAccess node;

    public OperatorCertificateResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.OPERATOR_CERTIFICATE_LIST,
                        Nothing.class,
                        OperatorCertificates.class,
                        _ -> node.operatorSettings()
                                .map(service -> RouteResult.of(list(CertificateDuties.of(service))))
                                .orElseGet(ServingNode::unavailable)),
                new Route<>(
                                AdminOperation.OPERATOR_CERTIFICATE_CREATE,
                                CertificateEnrolment.class,
                                CertificatesChanged.class,
                                call -> ifEnabled(service -> enrol(service, call)))
                        .describedBy(
                                call -> ifEnabled(service -> describeEnrolment(CertificateDuties.of(service), call))),
                new Route<>(
                                AdminOperation.OPERATOR_CERTIFICATE_REVOKE,
                                RevocationRequest.class,
                                CertificatesChanged.class,
                                call -> revocation(call).then(this::revoke))
                        .describedBy(call -> ifEnabled(_ -> revocation(call)
                                .then(revocation -> RouteResult.of(ChangeSummary.of(
                                        "Revoke " + subject(revocation) + " and end their sign-ins"))))));
    }

    interface Work<R> {
        RouteResult<R> with(OperatorSettingsService service) throws UnavailableException;
    }

    private <R> RouteResult<R> ifEnabled(Work<R> work) {
        return ifEnabled(node, work);
    }

    static <R> RouteResult<R> ifEnabled(NodeAccess node, Work<R> work) {
        Optional<OperatorSettingsService> service = node.operatorSettings();
        try {
            if (service.isEmpty()) {
                return ServingNode.unavailable();
            }
            return work.with(service.get());
        } catch (UnavailableException | OperatorStateUnavailableException e) {
            return RouteResult.refused(ProblemKind.UNAVAILABLE, "The request failed: " + e.getMessage() + ".");
        }
    }

    private OperatorCertificates list(CertificateDuties duties) {
        return new OperatorCertificates(
                duties.registry().enrolled().stream()
                        .map(it -> entry(duties, it))
                        .toList(),
                duties.registry().revocations().stream()
                        .map(it -> new RevocationEntry(
                                it.name(), it.serial(), it.by().toString(), OperatorEntry.time(it.atMillis())))
                        .toList());
    }

    private EnrolledEntry entry(CertificateDuties duties, EnrolledCertificate it) {
        String unrevoked = it.isValid(System.currentTimeMillis()) ? "valid" : "expired";
        return new EnrolledEntry(
                it.name(),
                it.serial(),
                it.fingerprint().toHex(),
                it.units(),
                SettingsRoutes.labels(duties.rolesOf(it)),
                node.clientCertificates().map(all -> all.isRevoked(it)).orElse(it.revoked()) ? "revoked" : unrevoked,
                OperatorEntry.time(it.notAfterMillis()),
                it.createdBy().toString(),
                OperatorEntry.time(it.createdMillis()));
    }

    static RouteResult<EnrolledCertificate> parse(CertificateEnrolment request, ApiCall<?> call) {
        String pem = request.certificate();
        if (pem.length() > MAX_PEM_CHARS
                || pem.contains("PRIVATE KEY")
                || !pem.contains("-----BEGIN CERTIFICATE-----")) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "Send one certificate in PEM format, without its private key.");
        }
        try {
            X509Certificate parsed = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
            EnrolledCertificate certificate =
                    EnrolledCertificate.of(parsed, call.caller().id(), System.currentTimeMillis());
            return certificate.name().equals(request.name())
                    ? RouteResult.of(certificate)
                    : RouteResult.refused(
                            ProblemKind.MALFORMED_REQUEST,
                            "The certificate is for the operator " + quote(certificate.name()) + ".");
        } catch (CertificateException e) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The certificate cannot be enrolled: " + e.getMessage() + ".");
        }
    }

    private static RouteResult<EnrolledCertificate> check(
            CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        return parse(call.request(), call).then(certificate -> {
            // Checked again with the registry that is changed, so that no enrolment follows the caller's revocation.
            if (CertificateDuties.isRevoked(duties.registry(), call)) {
                return CertificateDuties.revoked();
            }
            OperatorId holder = certificate.holder();
            if (holder.isSamePerson(BreakGlass.ID)) {
                return RouteResult.refused(ProblemKind.NOT_ALLOWED, "This name is reserved.");
            }
            if (holder.isSamePerson(call.caller().id()) && !duties.isRenewal(certificate, call)) {
                return RouteResult.refused(
                        ProblemKind.NOT_ALLOWED,
                        "Under your own name, you can only renew the certificate that you signed in with, with the same"
                                + " groups. Run 'craton-admin operator certificate renew', or ask another security officer.");
            }
            if (duties.rolesOf(certificate).isEmpty()) {
                return RouteResult.refused(
                        ProblemKind.CONFLICT,
                        "The certificate would have no roles. Give it a group that has roles at the provider 'certificate'.");
            }
            if (duties.registry().find(certificate.fingerprint()).isPresent()) {
                return RouteResult.refused(
                        ProblemKind.CONFLICT, "This certificate is already enrolled, or was revoked.");
            }
            return duties.registry().hasRoomToEnrol(certificate.createdMillis())
                    ? RouteResult.of(
                            duties.isRenewal(certificate, call)
                                    ? certificate.renewing(call.chain().getFirst(), duties.registry())
                                    : certificate)
                    : RouteResult.refused(
                            ProblemKind.FULL,
                            "The cluster can store " + CertificateRegistry.MAX_ENROLLED
                                    + " valid certificates. Revoke one first.");
        });
    }

    private static String terms(CertificateDuties duties, EnrolledCertificate certificate) {
        return "operator " + quote(certificate.name()) + " as "
                + String.join(", ", SettingsRoutes.labels(duties.rolesOf(certificate))) + " until "
                + LocalDate.ofInstant(Instant.ofEpochMilli(certificate.notAfterMillis()), ZoneOffset.UTC);
    }

    private static RouteResult<ChangeSummary> describeEnrolment(
            CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        return check(duties, call).then(certificate -> RouteResult.of(summary(duties, certificate)));
    }

    private static ChangeSummary summary(CertificateDuties duties, EnrolledCertificate certificate) {
        return ChangeSummary.of("Enrol a certificate for " + terms(duties, certificate)
                        + (duties.isKnown(certificate.holder()) ? "; this name is already in use" : "")
                        + "; check that " + quote(certificate.name()) + " created it: SHA-256 "
                        + certificate.fingerprint().toHex())
                .basedOn(duties.registry().revocations().stream()
                        .filter(it -> it.isOf(certificate.name()))
                        .map(CertificateRevocation::atMillis)
                        .toList());
    }

    private RouteResult<CertificatesChanged> enrol(OperatorSettingsService service, ApiCall<CertificateEnrolment> call)
            throws UnavailableException {
        return service.certificates().change(registry -> {
            CertificateDuties duties = new CertificateDuties(service.fence(), registry);
            return change(
                    check(duties, call).then(certificate -> cleared(duties, certificate, call)),
                    CertificateEvent.Enrolled::new,
                    certificate -> "Certificate enrolled for " + terms(duties, certificate) + ", with serial number "
                            + certificate.serial() + ".");
        });
    }

    private RouteResult<EnrolledCertificate> cleared(
            CertificateDuties duties, EnrolledCertificate certificate, ApiCall<?> call) {
        return SeparationOfDuties.isCleared(
                        AdminOperation.OPERATOR_CERTIFICATE_CREATE,
                        new Proposal(node, duties, call),
                        summary(duties, certificate))
                ? RouteResult.of(certificate)
                : RouteResult.refused(ProblemKind.CONFLICT, Clearance.OVERTAKEN);
    }

    private static <T> Change<CertificateEvent, RouteResult<CertificatesChanged>> change(
            RouteResult<T> checked, Function<T, CertificateEvent> event, Function<T, String> words) {
        return new Change<>(
                checked instanceof RouteResult.Value<T>(T value) ? List.of(event.apply(value)) : List.of(),
                checked.then(value -> RouteResult.of(new CertificatesChanged(words.apply(value)))));
    }

    private static RouteResult<CertificateRevocation> revocation(ApiCall<RevocationRequest> call) {
        String given = call.request().serial();
        String serial = given == null ? "" : CertificateRevocation.serialOf(given);
        if (!OperatorId.isName(call.request().name()) || (given != null && !CertificateRevocation.isSerial(serial))) {
            return RouteResult.refused(
                    ProblemKind.MALFORMED_REQUEST, "The name is invalid, or the serial number is not hexadecimal.");
        }
        return RouteResult.of(new CertificateRevocation(
                call.request().name(), serial, call.caller().id(), System.currentTimeMillis()));
    }

    private static String subject(CertificateRevocation revocation) {
        return (revocation.serial().isEmpty()
                        ? "all certificates"
                        : "the certificate with serial number " + revocation.serial())
                + " of operator " + quote(revocation.name());
    }

    /** A thief may have renewed the certificate that is revoked. */
    private static String remaining(CertificateRegistry registry, CertificateRevocation revocation) {
        long valid = registry.enrolled().stream()
                .filter(it -> revocation.isOf(it.name()) && it.isValid(revocation.atMillis()) && !revocation.covers(it))
                .count();
        return valid == 0
                ? ""
                : " The operator still has " + ChangeSummary.count(valid, "valid enrolled certificate")
                        + ". If a key was stolen, revoke again without a serial number.";
    }

    private RouteResult<CertificatesChanged> revoke(CertificateRevocation revocation) {
        RouteResult<CertificatesChanged> revoked = ifEnabled(service -> service.certificates()
                .change(registry -> change(
                        registry.hasRoomFor(revocation)
                                ? RouteResult.of(revocation)
                                : RouteResult.<CertificateRevocation>refused(
                                        ProblemKind.FULL,
                                        "The cluster can store " + CertificateRegistry.MAX_REVOCATIONS
                                                + " revocations. Revoke an enrolled certificate by its serial number, and others in the list of their CA."),
                        CertificateEvent.Revoked::new,
                        _ -> "Revoked " + subject(revocation) + ". This covers "
                                + ChangeSummary.count(
                                        registry.enrolled().stream()
                                                .filter(revocation::covers)
                                                .count(),
                                        "enrolled certificate")
                                + " and any matching certificate of a CA." + remaining(registry, revocation))));
        // A sign-in is usable only together with a valid certificate, so the revocation holds even if this fails.
        return revoked.then(result -> {
            var _ = OptionalServices.ofSignIn(
                    node,
                    signIn -> RouteResult.of(
                            signIn.register().endSessions(new OperatorId(OperatorId.CERTIFICATE, revocation.name()))));
            return RouteResult.of(result);
        });
    }
}
