package io.craton.hsm.ops.monitor;

import io.craton.hsm.auth.certificate.UsedCertificates.Used;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RevocationList;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.ClientCertificateService.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks when this node's certificates, CAs and revocation lists expire, and the chain of the attestation key. Parses
 * each only when it has changed. Not thread-safe.
 */
final class ExpiryCheck {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryCheck.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** More alerts about clients would hide the others. The rest follow when these are renewed. */
    static final int MAX_CLIENTS = 16;

    /** Replacing a CA concerns every client, so it takes months. */
    private static final Duration LEAST_NOTICE = Duration.ofDays(180);

    private record Validity(String what, Instant begin, Instant end) {}

    private record Parsed(String version, List<Validity> validities) {}

    private final String node;
    private final Duration notice;
    private final Set<Path> files = new LinkedHashSet<>();
    private final Set<Path> lists = new LinkedHashSet<>();
    private final Map<Path, Parsed> parsed = new HashMap<>();
    private Parsed attestation = new Parsed("", List.of());

    ExpiryCheck(NodeConfiguration configuration) {
        this.node = configuration.node().name();
        this.notice = Collections.max(List.of(configuration.alerts().expiryNotice(), LEAST_NOTICE));
        NodeConfiguration.Tls tls = configuration.tls();
        files.addAll(List.of(tls.certificate(), tls.ca()));
        lists.addAll(tls.revocationLists());
        configuration.admin().ifPresent(admin -> {
            files.addAll(List.of(admin.certificate(), admin.operators().authorities()));
            lists.addAll(admin.operators().revocationLists());
        });
        configuration.gateway().network().ifPresent(network -> {
            files.add(network.certificate());
            network.authorities().ifPresent(files::add);
            lists.addAll(network.revocationLists());
        });
        files.addAll(lists);
    }

    List<Finding> check(Instant now) {
        List<Finding> found = new ArrayList<>();
        for (Path file : files) {
            for (Validity validity : validities(file)) {
                check(
                                validity,
                                file.toString(),
                                now,
                                (kind, detail) -> Finding.local(kind, file.getFileName() + " on " + node, detail))
                        .ifPresent(found::add);
            }
        }
        for (Validity validity : attestation.validities()) {
            check(
                            validity,
                            "the chain of the attestation key",
                            now,
                            (kind, detail) -> Finding.shared(kind, "attestation key", detail))
                    .ifPresent(found::add);
        }
        return found;
    }

    /** The operators and applications whose latest certificate expires soon, or has expired in the last days. */
    List<Finding> check(ClientCertificateService clients, Instant now) {
        if (!clients.anyExpiresBefore(now.plus(notice))) {
            return List.of();
        }
        return clients.list(now).stream()
                .filter(it -> it.state() == State.VALID || it.state() == State.EXPIRED)
                .flatMap(it -> check(it.certificate(), now).stream())
                .limit(MAX_CLIENTS)
                .toList();
    }

    private Optional<Finding> check(Used client, Instant now) {
        String holder = (client.ofApplication() ? "application " : "operator ") + client.name();
        String remedy = client.ofApplication()
                ? " It was not renewed by its use; replace it with 'craton-admin application certificate'."
                : " While it is valid, its holder can run 'craton-admin operator certificate renew'.";
        return check(
                new Validity(
                        "The certificate " + client.serial(),
                        Instant.ofEpochMilli(client.notBeforeMillis()),
                        Instant.ofEpochMilli(client.notAfterMillis())),
                "use by the " + holder,
                now,
                // An operator who cannot sign in interrupts no service.
                (kind, detail) -> Finding.shared(
                        client.ofApplication() ? kind : AlertKind.CERTIFICATE_EXPIRING, holder, detail + remedy));
    }

    /** Reads the chain of the attestation key. If that fails, the last one is checked. */
    void refresh(AttestationService service) {
        try {
            attestationChain(service.followChain(TIMEOUT));
        } catch (Refusal e) {
            LOG.debug("cannot read the chain of the attestation key: {}", e.getMessage());
        }
    }

    void attestationChain(String pem) {
        if (!pem.equals(attestation.version())) {
            attestation = new Parsed(pem, pem.isEmpty() ? List.of() : ofCertificates(CertificatesPem.read(pem)));
        }
    }

    /** Short-lived files are renewed automatically, so the notice is at most a quarter of their lifetime. */
    private Optional<Finding> check(
            Validity validity, String place, Instant now, BiFunction<AlertKind, String, Finding> finding) {
        Instant end = validity.end();
        Duration quarter = Duration.between(validity.begin(), end).dividedBy(4);
        if (now.isBefore(end.minus(quarter.compareTo(notice) < 0 ? quarter : notice))) {
            return Optional.empty();
        }
        boolean isValid = now.isBefore(end);
        return Optional.of(finding.apply(
                isValid ? AlertKind.CERTIFICATE_EXPIRING : AlertKind.CERTIFICATE_EXPIRED,
                validity.what() + " in " + place + (isValid ? " expires at " : " expired at ") + end + "."));
    }

    /** If a file becomes unreadable, the node continues to use its former content, so that is what is checked. */
    private List<Validity> validities(Path file) {
        Parsed known = parsed.getOrDefault(file, new Parsed("", List.of()));
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            String version = attributes.fileKey() + " " + attributes.lastModifiedTime() + " " + attributes.size();
            if (!version.equals(known.version())) {
                known = new Parsed(
                        version, lists.contains(file) ? ofList(file) : ofCertificates(PemFiles.certificates(file)));
                parsed.put(file, known);
            }
        } catch (IOException | GeneralSecurityException | TlsFilesException e) {
            LOG.debug("cannot check when {} expires: {}", file, e.toString());
        }
        return known.validities();
    }

    private static List<Validity> ofCertificates(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(it -> new Validity(
                        "The certificate " + it.getSubjectX500Principal().getName(),
                        it.getNotBefore().toInstant(),
                        it.getNotAfter().toInstant()))
                .toList();
    }

    private static List<Validity> ofList(Path file) throws IOException, GeneralSecurityException {
        return RevocationList.readAll(file).stream()
                .filter(list -> list.getNextUpdate() != null)
                .map(list -> new Validity(
                        "The revocation list",
                        list.getThisUpdate().toInstant(),
                        list.getNextUpdate().toInstant()))
                .distinct()
                .toList();
    }
}
