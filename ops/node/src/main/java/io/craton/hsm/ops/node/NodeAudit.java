package io.craton.hsm.ops.node;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.audit.AuditLog;
import io.craton.hsm.audit.AuditProblem;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.audit.AuditedHsm;
import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.audit.ExportProgress;
import io.craton.hsm.audit.LogReplacement;
import io.craton.hsm.audit.NameCachingHsm;
import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.audit.RecordNames;
import io.craton.hsm.audit.Recorder;
import io.craton.hsm.audit.Retention;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.health.Backlog;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.selftest.BackendStatus;
import io.craton.hsm.formats.file.FileDigest;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.query.LocalLog;
import io.craton.hsm.formats.query.ProcessNames;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.program.ProgramVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this node's audit log and its part in the cluster's audit tree, and records the node's own events: start,
 * self-tests and stop. Thread-safe.
 */
final class NodeAudit implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAudit.class);
    private static final long RETENTION_MILLIS = 10_000;

    private final AuditLog log;
    private final AuditTreeUpdater tree;
    private final AuditFiles files;
    private final ExportProgress exports;
    private final Retention retention;
    private final AuditReceivers receivers;
    private final Clock clock;
    private final OperatorTrail operators;
    private final Recorder recorder;
    private final NodeConfiguration.Audit settings;
    private final ProcessNames processes = new ProcessNames();
    private final ClusterLogs cluster;
    private final ScheduledExecutorService steps = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-audit-tree").factory());

    /** A separate thread, because compressing a segment takes seconds and must not delay the tree. */
    private final ScheduledExecutorService retentionExecutor = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-audit-keeping").factory());

    /** Null until the node serves. */
    private volatile @Nullable NameCachingHsm latestTracker;

    /** The error message of the last step; empty if it succeeded. */
    private String failure = "";

    private NodeAudit(
            AuditLog log,
            AuditTreeUpdater tree,
            AuditFiles files,
            ExportProgress exports,
            Retention retention,
            AuditReceivers receivers,
            Clock clock,
            NodeConfiguration.Audit configuration) {
        this.log = log;
        this.tree = tree;
        this.files = files;
        this.exports = exports;
        this.retention = retention;
        this.receivers = receivers;
        this.clock = clock;
        this.operators = new OperatorTrail(log, clock, new RecordNames(this::currentToken, configuration.keyLabels()));
        this.recorder = new Recorder(
                log, clock, configuration.keyUses(), new RecordNames(this::token, configuration.keyLabels()));
        this.settings = configuration;
        this.cluster = new ClusterLogs(
                log.head().node(),
                new LocalLog(files, processes, configuration.keyUses().areRecorded()));
    }

    static Path directory(NodeConfiguration configuration) {
        return configuration.node().dataDirectory().resolve("audit");
    }

    private static Path keyFile(NodeConfiguration configuration) {
        return configuration.node().dataDirectory().resolve("audit.key");
    }

    static AuditLog openLog(NodeConfiguration configuration) throws AuditLogException, IOException {
        return LogReplacement.open(
                directory(configuration),
                keyFile(configuration),
                configuration.node().name(),
                TimeOfDay.CLOCK);
    }

    /** Opens the audit log and records the start. The node does not start if that record cannot be written. */
    static NodeAudit start(NodeConfiguration configuration) throws NodeStartException {
        Path directory = directory(configuration);
        String node = configuration.node().name();
        Clock clock = TimeOfDay.CLOCK;
        try (CloseStack started = new CloseStack()) {
            AuditLog log = started.add(openLog(configuration));
            AuditTreeUpdater tree = started.add(AuditTreeUpdater.open(
                    directory, keyFile(configuration), configuration.cluster().name(), node, log, clock));
            NodeAudit audit = new NodeAudit(
                    log,
                    tree,
                    tree.files(directory, log),
                    ExportProgress.open(directory),
                    new Retention(directory, log, clock, configuration.audit().retention()),
                    started.add(AuditReceivers.start(configuration, directory, log, tree::published)),
                    clock,
                    configuration.audit());
            audit.recordStart(configuration, directory);
            started.keep();
            return audit;
        } catch (AuditLogException | TlsFilesException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new NodeStartException("cannot use the audit log in " + directory + ": " + e, e);
        }
    }

    private void recordStart(NodeConfiguration configuration, Path directory) throws IOException, NodeStartException {
        KeyUsesMarker marker = new KeyUsesMarker(configuration.node().dataDirectory());
        AuditAction act = AuditAction.of(
                "StartNode",
                AuditAction.detail("version", ProgramVersion.number()),
                AuditAction.detail("configuration", FileDigest.sha256(configuration.file())),
                AuditAction.detail("key_uses", settings.keyUses()));
        if (!log.write(entry(act.with(marker.details()), AuditEntry.SUCCESS))) {
            throw NodeStartException.temporary(
                    "the audit log in " + directory + " cannot be written; see the node log for the cause");
        }
        marker.update(settings.keyUses());
    }

    private AuditEntry entry(AuditAction act, String result) {
        return new AuditEntry(clock.instant(), Actor.Itself.NODE, act, result, "");
    }

    /** Records the results of the cryptographic self-tests. */
    void tested(CryptoModule crypto) throws NodeStartException {
        for (BackendStatus backend : crypto.backends()) {
            AuditAction act = AuditAction.of(
                    "SelfTest",
                    AuditAction.detail("backend", backend.name()),
                    AuditAction.detail("version", backend.version()),
                    AuditAction.detail("detail", backend.detail()));
            if (!log.writeSoon(entry(act, backend.usable() ? AuditEntry.SUCCESS : AuditEntry.FAILED))) {
                throw new NodeStartException("the audit log cannot be written; see the node log for the cause");
            }
        }
    }

    /**
     * Starts updating the cluster's audit tree and applying the retention policy.
     *
     * @param state empty while this node has not joined the cluster or the cluster has no tree yet
     */
    void follow(Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> state) {
        stepAfter(Duration.ZERO, state);
        var _ = retentionExecutor.scheduleWithFixedDelay(
                this::housekeeping, RETENTION_MILLIS, RETENTION_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Once the executor is shut down, it rejects the next step, which ends the chain. */
    private void stepAfter(Duration previous, Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> state) {
        Runnable next = () -> {
            long startNanos = System.nanoTime();
            step(state);
            stepAfter(Duration.ofNanos(System.nanoTime() - startNanos), state);
        };
        var _ = steps.schedule(next, AuditTreeUpdater.pauseAfter(previous).toNanos(), TimeUnit.NANOSECONDS);
    }

    private void step(Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> state) {
        String message = "";
        try {
            Optional<AgreedState<AuditTree, AuditTreeEvent>> present = state.get();
            if (present.isPresent()) {
                tree.step(present.get());
            }
        } catch (AgreedState.UnavailableException e) {
            LOG.debug("cannot read the audit tree, will retry: {}", e.getMessage());
        } catch (AuditLogException | IOException | RuntimeException e) {
            message = String.valueOf(e.getMessage());
            if (!message.equals(failure)) {
                LOG.error("ALARM: this node cannot update the audit tree", e);
            }
        }
        failure = message;
    }

    private void housekeeping() {
        try {
            operators.recordSuppressed();
            if (TimeOfDay.CLOCK.isAgreed()) {
                retention.apply(new Retention.Progress(
                        tree.anchored(), receivers.settled(), exports.confirmed(), exports.confirmedAt()));
            }
        } catch (IOException | RuntimeException e) {
            LOG.error("cannot delete old audit records: {}", e.toString());
        }
    }

    /** The audit log problems of all nodes, as far as this node knows. */
    List<AuditProblem> problems() {
        String node = log.head().node();
        List<AuditProblem> problems = new ArrayList<>();
        if (!log.isWritable()) {
            problems.add(new AuditProblem(
                    AuditProblem.Kind.FAULT,
                    node,
                    "The audit log cannot be written, so the node rejects all audited operations. Check its disk."));
        }
        problems.addAll(tree.problems());
        retention.warning().ifPresent(it -> problems.add(new AuditProblem(AuditProblem.Kind.FILLING, node, it)));
        return problems;
    }

    /** False while this node rejects audited operations. */
    boolean isWritable() {
        return log.isWritable();
    }

    /** Present while records are being written. */
    Optional<Backlog> backlog() {
        return log.backlog();
    }

    /** Tracks how much of this log has been exported. */
    ExportProgress exports() {
        return exports;
    }

    /** The files available for export. */
    AuditFiles files() {
        return files;
    }

    OperatorTrail operators() {
        return operators;
    }

    /** Wraps {@code service} so that application requests are audited. */
    HsmService of(HsmService service) {
        NameCachingHsm tracker = new NameCachingHsm(service, processes);
        latestTracker = tracker;
        return new AuditedHsm(tracker, recorder);
    }

    /** Records the requests of the KMS listener. */
    RequestTrace.Log requests() {
        return recorder;
    }

    private String token(SlotId slot) {
        NameCachingHsm tracker = latestTracker;
        return tracker == null ? "" : tracker.token(slot);
    }

    private String currentToken(SlotId slot) {
        NameCachingHsm tracker = latestTracker;
        return tracker == null ? "" : tracker.currentToken(slot);
    }

    /** The logs of all nodes. */
    ClusterLogs cluster() {
        return cluster;
    }

    @Override
    public void close() {
        cluster.close();
        retentionExecutor.shutdownNow();
        steps.shutdownNow();
        try {
            if (!steps.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("timed out waiting for an audit tree update to finish");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        var _ = log.writeSoon(entry(AuditAction.of("StopNode"), AuditEntry.SUCCESS));
        log.close();
        receivers.close();
        CloseStack.close(tree);
    }
}
