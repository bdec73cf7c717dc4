package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.core.Wording.quote;

import io.craton.hsm.actors.agreed.AgreedState.Change;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.certificate.CertificateEvent;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.certificate.CertificateRevocation;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.certificate.RenewalLine;
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.state.BreakGlass;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.operator.CertificateApi;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificateEnrolment;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificateState;
import io.craton.hsm.ops.api.operator.CertificateApi.CertificatesChanged;
import io.craton.hsm.ops.api.operator.CertificateApi.EnrolledEntry;
import io.craton.hsm.ops.api.operator.CertificateApi.OperatorCertificates;
import io.craton.hsm.ops.api.operator.CertificateApi.RevocationEntry;
import io.craton.hsm.ops.api.operator.CertificateApi.RevocationRequest;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Enrols, revokes and lists the certificates of operators. */
public final class OperatorCertificateResource {
    private static final int MAX_PEM_CHARS = 8_192;

    private final NodeAccess node;

    public OperatorCertificateResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(
                        CertificateApi.LIST,
                        _ -> list(CertificateDuties.of(node.local().operatorSettings()))),
                Route.of(CertificateApi.CREATE, call -> withSettings(node, service -> enrol(service, call)))
                        .describedBy(call ->
                                withSettings(node, service -> describeEnrolment(CertificateDuties.of(service), call)))
                        .assessedBy(call -> withSettings(node, service -> impact(CertificateDuties.of(service), call))),
                Route.of(CertificateApi.REVOKE, call -> revoke(revocation(call)))
                        .describedBy(call -> withSettings(
                                node,
                                _ -> ChangeSummary.of(
                                        "Revoke " + subject(revocation(call)) + " and end their sign-ins"))));
    }

    interface Work<R> {
        R with(OperatorSettingsService service) throws UnavailableException;
    }

    static <R> R withSettings(NodeAccess node, Work<R> work) {
        try {
            return work.with(node.local().operatorSettings());
        } catch (UnavailableException | OperatorStateUnavailableException e) {
            throw Refusals.failed(e);
        }
    }

    private OperatorCertificates list(CertificateDuties duties) {
        return new OperatorCertificates(
                duties.registry().enrolled().stream()
                        .map(it -> entry(duties, it))
                        .toList(),
                duties.registry().revocations().stream()
                        .map(it -> new RevocationEntry(
                                it.name(), it.serial(), it.by().toString(), Periods.instant(it.atMillis())))
                        .toList());
    }

    private EnrolledEntry entry(CertificateDuties duties, EnrolledCertificate it) {
        CertificateState unrevoked =
                it.isValid(TimeOfDay.CLOCK.millis()) ? CertificateState.VALID : CertificateState.EXPIRED;
        return new EnrolledEntry(
                it.name(),
                it.serial(),
                it.fingerprint().toHex(),
                it.units(),
                SettingsRoutes.labels(duties.rolesOf(it)),
                node.local().clientCertificates().isRevoked(it) ? CertificateState.REVOKED : unrevoked,
                Periods.instant(it.notAfterMillis()),
                it.createdBy().toString(),
                Periods.instant(it.createdMillis()));
    }

    static EnrolledCertificate parse(CertificateEnrolment request, ApiCall<?> call) {
        String pem = request.certificate();
        if (pem.length() > MAX_PEM_CHARS
                || pem.contains("PRIVATE KEY")
                || !pem.contains("-----BEGIN CERTIFICATE-----")) {
            throw Refusal.malformed("Send one certificate in PEM format, without its private key.");
        }
        try {
            X509Certificate parsed = (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
            EnrolledCertificate certificate =
                    EnrolledCertificate.of(parsed, call.caller().id(), TimeOfDay.CLOCK.millis());
            if (!certificate.name().equals(request.name())) {
                throw Refusal.malformed("The certificate is for the operator " + quote(certificate.name()) + ".");
            }
            return certificate;
        } catch (CertificateException e) {
            throw Refusal.malformed("The certificate cannot be enrolled: " + e.getMessage() + ".");
        }
    }

    private static EnrolledCertificate check(CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        EnrolledCertificate certificate = parse(call.request(), call);
        // Checked again with the registry that is changed, so that no enrolment follows the caller's revocation.
        CertificateDuties.refuseRevoked(duties.registry(), call);
        OperatorId holder = certificate.holder();
        if (holder.isSamePerson(BreakGlass.ID)) {
            throw new Refusal(ProblemKind.NOT_ALLOWED, "This name is reserved.");
        }
        if (holder.isSamePerson(call.caller().id()) && !duties.isRenewal(certificate, call)) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "Under your own name, you can only renew the certificate that you signed in with, with the same"
                            + " groups. Run 'craton-admin operator certificate renew', or ask another security officer.");
        }
        if (duties.rolesOf(certificate).isEmpty()) {
            throw Refusal.conflict("The certificate would have no roles. Give it a group that has roles at the provider"
                    + " 'certificate'.");
        }
        if (duties.registry().find(certificate.fingerprint()).isPresent()) {
            throw Refusal.conflict("This certificate is already enrolled, or was revoked.");
        }
        if (!duties.registry().hasRoomToEnrol(certificate.createdMillis())) {
            throw new Refusal(
                    ProblemKind.FULL,
                    "The cluster can store " + CertificateRegistry.MAX_ENROLLED
                            + " valid certificates. Revoke one first.");
        }
        return duties.isRenewal(certificate, call)
                ? certificate.renewing(call.chain().getFirst(), duties.registry())
                : certificate;
    }

    private static String terms(CertificateDuties duties, EnrolledCertificate certificate) {
        return "operator " + quote(certificate.name()) + " as "
                + String.join(", ", SettingsRoutes.labels(duties.rolesOf(certificate))) + " until "
                + LocalDate.ofInstant(Instant.ofEpochMilli(certificate.notAfterMillis()), ZoneOffset.UTC)
                + (certificate.units().isEmpty()
                        ? ""
                        : ", as a member of " + String.join(" and ", certificate.units()));
    }

    /** The caller may hold the private key, and so gets the roles of the certificate, or can pass for someone else. */
    private Impact impact(CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        EnrolledCertificate certificate = check(duties, call);
        AdminOperation operation = AdminOperation.OPERATOR_CERTIFICATE_CREATE;
        if (duties.isRenewal(certificate, call)) {
            return Impact.of(operation, SlotSet.NONE);
        }
        return duties.isKnown(certificate.holder()) || hasSignedIn(certificate.holder())
                ? Impact.of(operation)
                : Impact.ofGiving(operation, duties.rolesOf(certificate));
    }

    private boolean hasSignedIn(OperatorId operator) {
        OperatorAdministration.Entry entry =
                Refusals.ofSignIn(node, signIn -> signIn.register().find(operator));
        return entry.secondFactor() || !entry.sessions().isEmpty();
    }

    private static ChangeSummary describeEnrolment(CertificateDuties duties, ApiCall<CertificateEnrolment> call) {
        return summary(duties, check(duties, call));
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

    private CertificatesChanged enrol(OperatorSettingsService service, ApiCall<CertificateEnrolment> call)
            throws UnavailableException {
        return change(service, registry -> {
            CertificateDuties duties = new CertificateDuties(service.fence(), registry);
            EnrolledCertificate certificate = check(duties, call);
            SeparationOfDuties.requireCleared(
                    call, impact(duties, call), duties.rules().settings(), summary(duties, certificate));
            return new Change<>(
                    List.of(new CertificateEvent.Enrolled(certificate)),
                    new CertificatesChanged(
                            certificate.name(),
                            certificate.serial(),
                            "Certificate enrolled for " + terms(duties, certificate) + ", with serial number "
                                    + certificate.serial() + "."));
        });
    }

    /**
     * Changes the registry. The first decision may see an outdated one, so a refusal is held back as a change without
     * events, which is decided again with the latest registry.
     *
     * @param decide returns the events and the response, or throws a {@link Refusal}
     */
    static CertificatesChanged change(
            OperatorSettingsService service,
            Function<CertificateRegistry, Change<CertificateEvent, CertificatesChanged>> decide)
            throws UnavailableException {
        Supplier<CertificatesChanged> response = service.certificates()
                .<Supplier<CertificatesChanged>>change(registry -> {
                    try {
                        Change<CertificateEvent, CertificatesChanged> change = decide.apply(registry);
                        return new Change<>(change.events(), change::answer);
                    } catch (Refusal refusal) {
                        return new Change<>(List.of(), () -> {
                            throw refusal;
                        });
                    }
                });
        return response.get();
    }

    private static CertificateRevocation revocation(ApiCall<RevocationRequest> call) {
        String given = call.request().serial();
        String serial = given == null ? "" : CertificateRevocation.serialOf(given);
        if (!OperatorId.isName(call.request().name()) || (given != null && !CertificateRevocation.isSerial(serial))) {
            throw Refusal.malformed("The name is invalid, or the serial number is not hexadecimal.");
        }
        return new CertificateRevocation(
                call.request().name(), serial, call.caller().id(), TimeOfDay.CLOCK.millis());
    }

    private static String subject(CertificateRevocation revocation) {
        return revocation.serial().isEmpty()
                ? "all certificates of operator " + quote(revocation.name())
                : "the certificate with serial number " + revocation.serial() + " of operator "
                        + quote(revocation.name()) + ", with its renewals and predecessors";
    }

    /** These were enrolled separately, or renewed from another certificate. */
    private static String remaining(CertificateRegistry revoked, CertificateRevocation revocation) {
        long valid = revoked.enrolled().stream()
                .filter(it -> revocation.isOf(it.name()) && it.isValid(revocation.atMillis()))
                .count();
        return valid == 0
                ? ""
                : " The operator still has " + Wording.count(valid, "valid enrolled certificate")
                        + ". If a key was stolen, revoke again without a serial number.";
    }

    private static Change<CertificateEvent, CertificatesChanged> revoking(
            CertificateRevocation asked, CertificateRegistry registry) {
        List<CertificateRevocation> line = RenewalLine.revoking(asked, registry);
        List<CertificateEvent> events = new ArrayList<>();
        CertificateRegistry revoked = registry;
        for (CertificateRevocation revocation : line) {
            if (!revoked.hasRoomFor(revocation)) {
                throw new Refusal(
                        ProblemKind.FULL,
                        "The cluster can store " + CertificateRegistry.MAX_REVOCATIONS
                                + " revocations. Revoke an enrolled certificate by its serial number. Revoke the"
                                + " certificate of a CA, and with it its renewals, in the list of that CA.");
            }
            events.add(new CertificateEvent.Revoked(revocation));
            revoked = revoked.after(events.getLast());
        }
        long covered = registry.enrolled().stream()
                .filter(it -> line.stream().anyMatch(revocation -> revocation.covers(it)))
                .count();
        return new Change<>(
                events,
                new CertificatesChanged(
                        asked.name(),
                        asked.serial(),
                        line.stream().skip(1).map(CertificateRevocation::serial).toList(),
                        "Revoked " + subject(asked) + ". This covers " + Wording.count(covered, "enrolled certificate")
                                + " and any matching certificate of a CA." + remaining(revoked, asked)));
    }

    private CertificatesChanged revoke(CertificateRevocation revocation) {
        CertificatesChanged revoked =
                withSettings(node, service -> change(service, registry -> revoking(revocation, registry)));
        OperatorId holder = new OperatorId(OperatorId.CERTIFICATE, revocation.name());
        var _ = Refusals.ofApprovals(node, it -> it.denyAll(request -> request.isApprovedBy(holder), revocation.by()));
        try {
            Refusals.ofSignIn(node, signIn -> signIn.register().endSessions(holder));
        } catch (Refusal e) {
            // A sign-in is usable only together with a valid certificate, so the revocation holds anyway.
        }
        return revoked;
    }
}
