package io.craton.hsm.ops.node;

import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.RevocationList;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.ops.config.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns in the log, at the start and then daily, about certificates, CAs and revocation lists that expire soon. */
final class ExpiryMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryMonitor.class);
    private static final Duration NOTICE = Duration.ofDays(30);

    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-expiry").factory());

    ExpiryMonitor(NodeConfiguration configuration) {
        var _ = worker.scheduleWithFixedDelay(
                () -> warnings(configuration, Instant.now()).forEach(LOG::warn), 0, 1, TimeUnit.DAYS);
    }

    static List<String> warnings(NodeConfiguration configuration, Instant now) {
        NodeConfiguration.Tls tls = configuration.tls();
        Set<Path> certificates = new LinkedHashSet<>(List.of(tls.certificate(), tls.ca()));
        Set<Path> lists = new LinkedHashSet<>(tls.revocationLists());
        configuration.admin().ifPresent(admin -> {
            certificates.addAll(List.of(admin.certificate(), admin.operators().authorities()));
            lists.addAll(admin.operators().revocationLists());
        });
        configuration.gateway().network().ifPresent(network -> {
            certificates.addAll(List.of(network.certificate(), network.authorities()));
            lists.addAll(network.revocationLists());
        });
        List<String> warnings = new ArrayList<>();
        certificates.forEach(file -> warnings.addAll(ofCertificates(file, now)));
        lists.forEach(file -> ofList(file, now).ifPresent(warnings::add));
        return warnings;
    }

    private static List<String> ofCertificates(Path file, Instant now) {
        try {
            List<String> warnings = new ArrayList<>();
            for (X509Certificate each : PemFiles.certificates(file)) {
                Instant begin = each.getNotBefore().toInstant();
                warning("a certificate in " + file, begin, each.getNotAfter().toInstant(), now)
                        .ifPresent(warnings::add);
            }
            return warnings;
        } catch (TlsFilesException e) {
            return List.of("cannot check when a certificate expires: " + e.getMessage());
        }
    }

    private static Optional<String> ofList(Path file, Instant now) {
        try {
            X509CRL list = RevocationList.read(file);
            Instant begin = list.getThisUpdate().toInstant();
            return Optional.ofNullable(list.getNextUpdate())
                    .flatMap(end -> warning("the revocation list " + file, begin, end.toInstant(), now));
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of("cannot check when the revocation list " + file + " expires: " + e);
        }
    }

    /** Short-lived files are renewed automatically, so the notice is at most a quarter of their lifetime. */
    private static Optional<String> warning(String what, Instant begin, Instant end, Instant now) {
        Duration quarter = Duration.between(begin, end).dividedBy(4);
        if (now.isBefore(end.minus(quarter.compareTo(NOTICE) < 0 ? quarter : NOTICE))) {
            return Optional.empty();
        }
        return Optional.of(what + (now.isBefore(end) ? " expires at " : " expired at ") + end
                + "; connections that depend on it fail from then on (see \"Lifetimes\" in docs/operate/cluster.md)");
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
