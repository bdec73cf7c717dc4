package io.craton.hsm.ops.operators;

import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedState.UnavailableException;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.auth.certificate.CertificateRegistry;
import io.craton.hsm.auth.certificate.EnrolledCertificate;
import io.craton.hsm.auth.certificate.RevocationLists;
import io.craton.hsm.auth.certificate.UsedCertificates;
import io.craton.hsm.auth.certificate.UsedCertificates.Used;
import io.craton.hsm.auth.certificate.UsedCertificatesCodec;
import io.craton.hsm.core.application.ApplicationRegistry;
import io.craton.hsm.core.application.Credential;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.members.AgreedJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows when the certificates of operators and applications expire: the enrolled ones of operators, and all that have
 * been used on any node. Thread-safe.
 */
public final class ClientCertificateService {
    /** An event has the certificates to add. */
    public record Added(UsedCertificates certificates) {}

    public static final AgreedKind<UsedCertificates, Added> KIND = new AgreedKind<>(
            38,
            "used-certificates",
            UsedCertificates.NONE,
            (state, event) -> state.after(event.certificates()),
            new PersistedType<>(
                    "used-certificates.state",
                    UsedCertificates.class,
                    UsedCertificatesCodec::encode,
                    UsedCertificatesCodec::decode),
            new PersistedType<>(
                    "used-certificates.event",
                    Added.class,
                    event -> UsedCertificatesCodec.encode(event.certificates()),
                    bytes -> new Added(UsedCertificatesCodec.decode(bytes))));

    private static final Logger LOG = LoggerFactory.getLogger(ClientCertificateService.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    public enum State {
        VALID,
        EXPIRED,
        /** Its holder has one that lasts longer. It may still be valid. */
        RENEWED,
        REVOKED
    }

    public record Entry(Used certificate, State state) {}

    private final NodeConfiguration configuration;
    private final Supplier<Optional<AgreedState<UsedCertificates, Added>>> agreed;
    private final Supplier<CertificateRegistry> operators;
    private final Supplier<Optional<ApplicationRegistry>> applications;

    /** Accepted by this node since the last successful {@link #refresh}. */
    private final Set<Used> pending = ConcurrentHashMap.newKeySet();

    private volatile UsedCertificates known = UsedCertificates.NONE;

    /** @param agreed empty while the node starts or rejoins the cluster, like {@code applications} */
    public ClientCertificateService(
            NodeConfiguration configuration,
            Supplier<Optional<AgreedState<UsedCertificates, Added>>> agreed,
            Supplier<CertificateRegistry> operators,
            Supplier<Optional<ApplicationRegistry>> applications) {
        this.configuration = configuration;
        this.agreed = agreed;
        this.operators = operators;
        this.applications = applications;
    }

    public static AgreedJournal<?, ?> journal(AgreedStates agreed) {
        return new AgreedJournal<>(
                agreed.state(KIND),
                KIND,
                _ -> List.of(),
                state -> new Added(new UsedCertificates(List.of(), state.updatedMillis())));
    }

    /** Notes a certificate that a TLS handshake has accepted. Does not block. */
    public void accepted(boolean ofApplication, X509Certificate certificate) {
        if (pending.size() < UsedCertificates.MAX_CERTIFICATES) {
            Used.of(ofApplication, certificate).ifPresent(pending::add);
        }
    }

    /** Exchanges the used certificates with the cluster. Writes only if one is new. Blocks briefly. */
    public void refresh() {
        Optional<AgreedState<UsedCertificates, Added>> state = agreed.get();
        if (state.isEmpty()) {
            return;
        }
        List<Used> noted =
                pending.stream().limit(UsedCertificates.MAX_CERTIFICATES).toList();
        try {
            UsedCertificates latest = state.get().follow(TIMEOUT);
            List<Used> news = withRenewals(noted, latest);
            UsedCertificates added = new UsedCertificates(news, TimeOfDay.CLOCK.millis());
            known = news.isEmpty() || !isChangedBy(latest, added)
                    ? latest
                    : state.get()
                            .change(
                                    TIMEOUT,
                                    now -> new AgreedState.Change<>(List.of(new Added(added)), now.after(added)));
            noted.forEach(pending::remove);
        } catch (UnavailableException e) {
            LOG.debug("cannot exchange the certificates in use: {}", e.getMessage());
        }
    }

    /** The noted certificates, and the known ones that were renewed since, with the ends that the registry has. */
    private List<Used> withRenewals(List<Used> noted, UsedCertificates latest) {
        Map<String, Long> ends = new HashMap<>();
        applications
                .get()
                .ifPresent(all -> all.applications()
                        .forEach(it -> ends.putAll(it.renewals().certificates())));
        return Stream.concat(
                        noted.stream(),
                        latest.certificates().stream()
                                .filter(it -> ends.getOrDefault(it.fingerprint(), 0L) > it.notAfterMillis()))
                .map(it -> it.renewedUntil(ends.getOrDefault(it.fingerprint(), it.notAfterMillis())))
                .toList();
    }

    private static boolean isChangedBy(UsedCertificates state, UsedCertificates added) {
        return !state.after(added).certificates().equals(state.certificates());
    }

    /** Whether {@link #list} has any certificate that expires before {@code end}. Reads no file. */
    public boolean anyExpiresBefore(Instant end) {
        return known.certificates().stream().anyMatch(it -> it.notAfterMillis() < end.toEpochMilli())
                || operators.get().enrolled().stream().anyMatch(it -> it.notAfterMillis() < end.toEpochMilli());
    }

    /** The one that expires first comes first. Leaves out those that expired {@linkplain UsedCertificates#KEPT long ago}. */
    public List<Entry> list(Instant now) {
        CertificateRegistry registry = operators.get();
        List<Used> revoked = new ArrayList<>();
        List<Used> others = new ArrayList<>();
        for (EnrolledCertificate it : registry.enrolled()) {
            (isRevoked(it) ? revoked : others)
                    .add(new Used(
                            false, it.name(), it.serial(), "", it.createdMillis(), it.notAfterMillis(), it.groups()));
        }
        Predicate<Used> isRevoked = revocations(registry);
        known.after(new UsedCertificates(List.copyOf(pending), now.toEpochMilli())).certificates().stream()
                .filter(it -> it.ofApplication()
                        || registry.enrolled().stream()
                                .noneMatch(each -> each.serial().equals(it.serial())))
                .forEach(it -> (isRevoked.test(it) ? revoked : others).add(it));

        List<Entry> entries = new ArrayList<>();
        revoked.forEach(it -> entries.add(new Entry(it, State.REVOKED)));
        others.forEach(it -> entries.add(new Entry(it, state(it, others, now))));
        entries.removeIf(it -> it.certificate().notAfterMillis()
                < now.minus(UsedCertificates.KEPT).toEpochMilli());
        entries.sort(Comparator.comparingLong(it -> it.certificate().notAfterMillis()));
        return entries;
    }

    private static State state(Used certificate, List<Used> unrevoked, Instant now) {
        if (unrevoked.stream().anyMatch(it -> it.outlasts(certificate))) {
            return State.RENEWED;
        }
        return certificate.notAfterMillis() < now.toEpochMilli() ? State.EXPIRED : State.VALID;
    }

    /** Whether it was revoked itself, or together with the certificate of a CA from which it was renewed. */
    public boolean isRevoked(EnrolledCertificate enrolled) {
        if (enrolled.revoked()
                || enrolled.authorityOrigin().isEmpty()
                || configuration.admin().isEmpty()) {
            return enrolled.revoked();
        }
        try {
            return CertificateProvider.settings(configuration.admin().get())
                    .hasWithdrawn(enrolled.authorityOrigin().get());
        } catch (GeneralSecurityException | IOException | TlsFilesException | IllegalArgumentException e) {
            LOG.debug("cannot read the files of the operators' CA: {}", e.toString());
            return false;
        }
    }

    private Predicate<Used> revocations(CertificateRegistry registry) {
        Set<String> ofOperators =
                serials(configuration.admin().map(it -> it.operators().revocationLists()));
        Set<String> ofApplications =
                serials(configuration.gateway().network().map(NodeConfiguration.Network::revocationLists));
        Optional<ApplicationRegistry> registered = applications.get();
        return it -> it.ofApplication()
                ? ofApplications.contains(it.serial())
                        || registered.filter(all -> isBlocked(it, all)).isPresent()
                : ofOperators.contains(it.serial()) || registry.isCovered(it.name(), it.serial(), it.notBeforeMillis());
    }

    private static boolean isBlocked(Used certificate, ApplicationRegistry registry) {
        if (!certificate.fingerprint().isEmpty()) {
            Credential enrolled = new Credential.Enrolled(certificate.fingerprint());
            return registry.applications().stream()
                    .noneMatch(it -> it.credentials().contains(enrolled));
        }
        Credential name = new Credential.CommonName(certificate.name());
        return registry.applications().stream()
                .anyMatch(it -> it.blocked().contains(name)
                        || (it.revoked() && it.name().equals(certificate.name())));
    }

    /** An unreadable list revokes nothing here, so that no alert is lost. */
    private static Set<String> serials(Optional<List<Path>> lists) {
        try {
            return new RevocationLists(lists.orElse(List.of())).serials();
        } catch (GeneralSecurityException | IOException e) {
            LOG.debug("cannot read a revocation list: {}", e.toString());
            return Set.of();
        }
    }
}
