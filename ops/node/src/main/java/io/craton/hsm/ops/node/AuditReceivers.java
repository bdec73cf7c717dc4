package io.craton.hsm.ops.node;

import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.audit.CheckpointFile;
import io.craton.hsm.audit.CheckpointPublisher;
import io.craton.hsm.audit.CheckpointReceiver;
import io.craton.hsm.audit.Destination;
import io.craton.hsm.audit.Forwarder;
import io.craton.hsm.audit.OtlpCollector;
import io.craton.hsm.audit.SyslogCollector;
import io.craton.hsm.core.audit.Checkpoint;
import io.craton.hsm.core.tls.PemFiles;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.core.tls.TrustedTls;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeConfiguration.HttpReceiver;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/** The configured external destinations for audit records and checkpoints. Thread-safe. */
record AuditReceivers(List<Forwarder> forwarders, List<CheckpointPublisher> publishers) implements AutoCloseable {
    static AuditReceivers start(
            NodeConfiguration configuration,
            Path directory,
            AuditLog log,
            Supplier<Optional<Checkpoint.Signed>> checkpoints)
            throws IOException, TlsFilesException {
        try (CloseStack started = new CloseStack()) {
            List<Forwarder> forwarders = new ArrayList<>();
            for (Destination destination : destinations(configuration)) {
                forwarders.add(started.add(Forwarder.start(log, directory, destination, checkpoints)));
            }
            List<CheckpointPublisher> publishers = new ArrayList<>();
            for (CheckpointPublisher.Target target : targets(configuration.audit())) {
                publishers.add(started.add(CheckpointPublisher.start(target, checkpoints)));
            }
            started.keep();
            return new AuditReceivers(List.copyOf(forwarders), List.copyOf(publishers));
        }
    }

    private static List<Destination> destinations(NodeConfiguration configuration) throws TlsFilesException {
        List<Destination> all = new ArrayList<>();
        if (configuration.audit().syslog().isPresent()) {
            NodeConfiguration.Syslog where = configuration.audit().syslog().get();
            all.add(new SyslogCollector(
                    where.host(),
                    where.port(),
                    TrustedTls.of(Set.copyOf(PemFiles.certificates(where.authorities())))
                            .getSocketFactory()));
        }
        if (configuration.audit().openTelemetry().isPresent()) {
            HttpReceiver where = configuration.audit().openTelemetry().get();
            all.add(new OtlpCollector(configuration.node().name(), where.url(), authorities(where)));
        }
        return all;
    }

    private static List<CheckpointPublisher.Target> targets(NodeConfiguration.Audit audit) throws TlsFilesException {
        List<CheckpointPublisher.Target> all = new ArrayList<>();
        audit.checkpointFile().map(CheckpointFile::new).ifPresent(all::add);
        if (audit.witness().isPresent()) {
            HttpReceiver where = audit.witness().get();
            all.add(new CheckpointReceiver(where.url(), authorities(where)));
        }
        return all;
    }

    static Set<X509Certificate> authorities(HttpReceiver receiver) throws TlsFilesException {
        return receiver.authorities().isPresent()
                ? Set.copyOf(PemFiles.certificates(receiver.authorities().get()))
                : Set.of();
    }

    /** The sequence number of the last record that all destinations have received; empty without any. */
    OptionalLong settled() {
        return forwarders.stream().mapToLong(Forwarder::settled).min();
    }

    @Override
    public void close() {
        publishers.forEach(CheckpointPublisher::close);
        forwarders.forEach(Forwarder::close);
    }
}
