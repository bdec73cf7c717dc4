package io.craton.hsm.ops.monitor;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.keys.lifecycle.RotationScheduler;
import io.craton.hsm.ops.alerts.Alert;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.alerts.AlertBoard.DiskSpace;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.alerts.AlertKind;
import io.craton.hsm.ops.alerts.AlertLog;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.config.AlertSettings;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.route.cluster.ClusterViews;
import io.craton.hsm.ops.route.token.DeviceViews;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the alerts on its own thread and posts them on the node's {@link AlertBoard}. Every node does this itself,
 * so it also has alerts without a quorum. The replicated state adds what only other nodes can detect, and the start
 * times. Thread-safe.
 */
public final class AlertMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AlertMonitor.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /**
     * Unless an input has changed or an alert is about to start or end, the alerts are evaluated only this often, or
     * after the configured delay if that is shorter.
     */
    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);

    private record Inputs(
            List<NodeAnswer> nodes,
            List<Finding> pins,
            List<Finding> rotations,
            List<Finding> replicas,
            Map<String, String> symptoms,
            SharedAlerts shared) {}

    private final String self;
    private final String clusterName;
    private final AlertSettings settings;
    private final NodeAccess node;
    private final Supplier<Optional<AgreedState<SharedAlerts, AlertEvent>>> state;
    private final Supplier<Map<String, Long>> rejectedCalls;
    private final Supplier<Map<String, String>> symptoms;
    private final AlertTracker tracker;
    private final AlertExchange exchange;
    private final PinCheck pins;
    private final RotationScheduler rotations;
    private final DiskCheck disk;
    private final StorageCheck storage;
    private final ExpiryCheck expiry;
    private final KeyCertificateCheck keyCertificates;
    private final LostKeyCheck lostKeys;
    private final RejectionCheck rejections;
    private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-alerts").factory());

    /** The last status; kept while this node rejoins. Used only by the worker, like the following fields. */
    private List<NodeAnswer> nodes;

    private @Nullable Inputs evaluated;
    private long evaluatedNanos;
    private boolean isMetaLeader;
    private String lastFailure = "";

    /**
     * @param state empty while this node rejoins the cluster
     * @param rejectedCalls the totals of this node, by application
     * @param symptoms what is wrong with the unhealthy nodes, by node
     */
    public AlertMonitor(
            NodeConfiguration configuration,
            NodeAccess node,
            Supplier<Optional<AgreedState<SharedAlerts, AlertEvent>>> state,
            Supplier<Map<String, Long>> rejectedCalls,
            Supplier<Map<String, String>> symptoms) {
        long nanos = System.nanoTime();
        this.self = configuration.node().name();
        this.clusterName = configuration.cluster().name();
        this.settings = configuration.alerts();
        this.node = node;
        this.state = state;
        this.rejectedCalls = rejectedCalls;
        this.symptoms = symptoms;
        this.tracker = new AlertTracker(settings.delay(), nanos);
        this.exchange = new AlertExchange(self, nanos);
        this.pins = new PinCheck(
                () -> node.ifServing(ServingServices::admin).map(PinCheck::slots),
                slot -> node.ifServing(ServingServices::admin).flatMap(admin -> PinCheck.read(admin, slot)),
                nanos);
        this.rotations = new RotationScheduler(
                () -> node.ifServing(
                        it -> new RotationScheduler.Tokens(it.hsm(), it.admin()::tokenSlots, it.keyGrants())),
                task -> Thread.ofPlatform().daemon().name("craton-rotation").start(task),
                nanos);
        this.disk = new DiskCheck(self, configuration.node().dataDirectory(), settings);
        this.storage = new StorageCheck(self, configuration.node().dataDirectory());
        this.expiry = new ExpiryCheck(configuration);
        this.keyCertificates = new KeyCertificateCheck(
                node,
                settings.expiryNotice(),
                task -> Thread.ofPlatform()
                        .daemon()
                        .name("craton-key-certificates")
                        .start(task),
                System::nanoTime,
                nanos);
        this.lostKeys = new LostKeyCheck(
                node,
                task -> Thread.ofPlatform().daemon().name("craton-lost-keys").start(task),
                System::nanoTime,
                nanos);
        this.rejections = new RejectionCheck(self, settings);
        this.nodes = List.of(new NodeAnswer.Silent(self, Optional.empty()));
    }

    public void start() {
        node.local().alerts().subscribe(AlertLog::write);
        var _ = worker.scheduleWithFixedDelay(this::poll, 0, POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Records the time of a backup in the cluster, as soon as it has a quorum. Does not block. */
    public void backupMade(Instant at) {
        exchange.backupMade(at);
    }

    private void poll() {
        try {
            step();
            lastFailure = "";
        } catch (RuntimeException e) {
            // An uncaught exception would end the schedule.
            if (!worker.isShutdown() && !e.toString().equals(lastFailure)) {
                LOG.warn("cannot evaluate the alerts", e);
            }
            lastFailure = e.toString();
        }
    }

    private void step() {
        Optional<AgreedState<SharedAlerts, AlertEvent>> available = state.get().filter(exchange::refresh);
        available.ifPresent(_ -> node.local().clientCertificates().refresh());
        long changes = node.local().status().tokenChanges();
        pins.refresh(changes, System.nanoTime());
        rotations.poll(changes, isMetaLeader, System.nanoTime());
        keyCertificates.poll(changes, System.nanoTime());
        lostKeys.poll(changes, node.local().devices().lostKeys(), System.nanoTime());
        nodes = node.ifServing(ServingServices::admin)
                .map(AdminService::lastKnown)
                .orElse(nodes);
        Inputs inputs = new Inputs(
                nodes,
                pins.findings(),
                KeyScheduleCheck.of(rotations.overdue()),
                replicaFindings(),
                symptoms.get(),
                exchange.known());
        long nanos = System.nanoTime();
        boolean isDue = nanos - evaluatedNanos
                >= Math.min(IDLE_INTERVAL.toNanos(), settings.delay().toNanos());
        if (!isDue && inputs.equals(evaluated) && !tracker.isWaiting()) {
            return;
        }
        evaluated = inputs;
        evaluatedNanos = nanos;
        Instant now = TimeOfDay.CLOCK.instant();
        ClusterView cluster = ClusterViews.of(clusterName, self, nodes, List.of(), node.sealedNodes());

        isMetaLeader = leadsMeta(cluster);
        Optional<DiskSpace> space = disk.measure();
        available.flatMap(_ -> node.ifServing(ServingServices::attestation)).ifPresent(expiry::refresh);
        tracker.update(findings(cluster, space, now, nanos), exchange.startTimes(), now, nanos);
        List<String> members = nodes.stream().map(NodeAnswer::node).toList();
        node.local()
                .alerts()
                .post(new AlertBoard.Evaluation(all(members), exchange.known().lastBackup(), space));
        // Until all tokens have been read, a report would drop their alerts and lose the start times.
        Optional<List<Alert>> shared = isMetaLeader && pins.isComplete() && rotations.isComplete()
                ? Optional.of(tracker.shared())
                : Optional.empty();
        available.ifPresent(
                it -> exchange.write(it, new AlertExchange.Report(tracker.local(), shared, members), now, nanos));
    }

    private List<Finding> findings(ClusterView cluster, Optional<DiskSpace> space, Instant now, long nanos) {
        List<Finding> found = new ArrayList<>(ClusterChecks.of(cluster, settings.lagEntries()));
        found.addAll(ClusterChecks.ofSymptoms(symptoms.get()));
        ClusterChecks.ofBackup(clusterName, exchange.known(), settings.backupAge(), now)
                .ifPresent(found::add);
        String backupProblem = node.local().backups().latest().problem();
        if (!backupProblem.isEmpty()) {
            found.add(Finding.shared(AlertKind.BACKUP_FAILED, clusterName, backupProblem + "."));
        }
        found.addAll(pins.findings());
        found.addAll(DeviceChecks.of(new DeviceViews(node), pins.devices()));
        found.addAll(lostKeys.findings());
        found.addAll(KeyScheduleCheck.of(rotations.overdue()));
        space.flatMap(disk::check).ifPresent(found::add);
        node.ifServing(ServingServices::memory)
                .flatMap(memory -> MemoryCheck.of(self, memory, pins::token))
                .ifPresent(found::add);
        found.addAll(replicaFindings());
        found.addAll(storage.ofFiles(now));
        found.addAll(expiry.check(now));
        found.addAll(keyCertificates.findings());
        found.addAll(expiry.check(node.local().clientCertificates(), now));
        node.ifServing(ServingServices::applications)
                .ifPresent(it -> found.addAll(CredentialCheck.of(it.current().applications(), now)));
        if (settings.plainKeyFile()
                && node.ifServing(ServingServices::keyProtection)
                        .filter(KeyProtectionService::hasPlainFile)
                        .isPresent()) {
            found.add(Finding.local(
                    AlertKind.PLAIN_KEY_FILE, self, "Its disk opens every token that is unattended or logged in."));
        }
        node.ifServing(ServingServices::admin)
                .flatMap(admin -> ClockCheck.of(
                        self, admin.time(), cluster.failureTolerance().quorum()))
                .ifPresent(found::add);
        found.addAll(rejections.check(rejectedCalls.get(), nanos));
        found.addAll(ClusterChecks.ofAudit(node.local().audit().problems(), cluster));
        return found;
    }

    private List<Finding> replicaFindings() {
        return storage.ofReplicas(node.local().status().storage(), TimeOfDay.CLOCK.instant());
    }

    /** The alerts of the whole cluster. Those that several nodes report are combined. */
    private List<Alert> all(List<String> members) {
        Map<Alert.Key, Alert> all = new HashMap<>();
        Stream.of(tracker.shared(), tracker.local(), exchange.ofOthers(members))
                .flatMap(List::stream)
                .forEach(alert -> all.merge(alert.key(), alert, Alert::and));
        return List.copyOf(all.values());
    }

    private boolean leadsMeta(ClusterView cluster) {
        return cluster.groups().stream().anyMatch(group -> group.name().equals("meta") && self.equals(group.leader()));
    }

    @Override
    public void close() {
        worker.shutdownNow();
    }
}
