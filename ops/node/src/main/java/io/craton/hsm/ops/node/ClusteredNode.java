package io.craton.hsm.ops.node;

import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.audit.DiskReserve;
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.CertificatesPem;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.crypto.ApprovedProcess;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.ModuleState;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.memory.SecretMemory;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.random.ModuleRandom;
import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.ops.admin.Drain;
import io.craton.hsm.ops.admin.LocalNode;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.backup.TokenBackups;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.devices.DeviceService;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.members.MemberKeyService;
import io.craton.hsm.ops.members.MemberKeysFile;
import io.craton.hsm.ops.monitor.AlertMonitor;
import io.craton.hsm.ops.node.restore.PendingRevocations;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.status.NodeReport;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.StorageStatus;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running cluster node: the {@link NodeFoundation} and, on top of it, the {@link ServingParts}. If the other nodes
 * mark this node as down because it was paused or partitioned, its actor system terminates. The serving parts are then
 * restarted within the same process. Thread-safe.
 */
public final class ClusteredNode implements NodeAssembly.Running {
    private static final Logger LOG = LoggerFactory.getLogger(ClusteredNode.class);
    private static final long WATCH_MILLIS = 1_000;
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(1);

    private final NodeConfiguration configuration;
    private final NodeFoundation foundation;
    private final NodeAudit audit;
    private final CryptoModule crypto;
    private final RaftNode raft;
    private final GroupReports groups;
    private final Majority majority;
    private final HealthMonitor health;
    private final NodeMembership membership;
    private final LeadershipHandOver handOver;
    private final Drain drain;
    private final BackupScheduler backups;
    private final LocalNode local;
    private final AlertBoard alerts = new AlertBoard();
    private final ClientCertificateService clientCertificates;
    private final AlertMonitor monitor;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final CompletableFuture<String> restart = new CompletableFuture<>();
    private final DataDisk disk;
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-watch").factory());

    /** Null during a restart. Written while holding this object's lock. */
    private volatile @Nullable ServingParts serving;

    /** Replaced together with {@link #serving}. */
    private volatile TokenProbe tokens = new TokenProbe();

    /** Whether this node has reacted to a stopped replica. Used only by {@link #watch}. */
    private boolean handedOver;

    /** Null if the API is disabled. Written before the node is published. */
    private @Nullable AdminEndpoint api;

    /** Written before the node is published. */
    private @Nullable SelfTestMonitor module;

    /** Written while holding this object's lock. */
    private volatile boolean closed;

    private ClusteredNode(NodeConfiguration configuration, NodeFoundation foundation) {
        this.configuration = configuration;
        this.foundation = foundation;
        this.audit = foundation.audit();
        this.crypto = foundation.crypto();
        this.raft = foundation.raft();
        this.disk = DataDisk.of(configuration);
        this.groups = new GroupReports(raft);
        this.majority = new Majority(raft.groups(), System::nanoTime);
        raft.addListener(majority);
        this.health = new HealthMonitor(
                raft, audit::backlog, () -> Optional.ofNullable(serving).map(ServingParts::health));
        this.membership = new NodeMembership(
                raft,
                new MemberKeyService(
                        raft,
                        foundation.certificates().node(),
                        new MemberKeysFile(configuration.node().dataDirectory()),
                        () -> Optional.ofNullable(serving).map(ServingParts::memberKeys)),
                groups,
                NodeFoundation.peers(configuration),
                configuration.node().dataDirectory(),
                this::knownNodes,
                () -> Optional.ofNullable(serving).map(ServingParts::pendingMembers),
                this::auditTree);
        this.handOver = new LeadershipHandOver(raft, health::verdict, this::knownNodes, this::isDraining);
        this.drain = new Drain(handOver::all);
        this.local = new LocalNode(
                ProgramVersion.number(),
                foundation.level(),
                raft,
                crypto,
                foundation.certificates(),
                drain,
                foundation.devices(),
                membership.reconciler(),
                membership.service(),
                handOver::transfer,
                this::serving,
                this::gatewayCounts,
                this::operations,
                group -> Optional.ofNullable(serving)
                        .flatMap(parts -> parts.keys().left(group)),
                configuration.gateway().network().map(NodeConfiguration.Network::advertised),
                configuration.kmsUrl(),
                configuration.kmipAddress());
        this.clientCertificates = foundation.watchClients(configuration, () -> Optional.ofNullable(serving));
        this.monitor = new AlertMonitor(
                configuration,
                access(),
                this::sharedAlerts,
                this::rejectedCalls,
                () -> health.verdict().cluster().symptoms());
        this.backups =
                NodeBackups.scheduler(configuration, foundation, () -> Optional.ofNullable(serving), groups, monitor);
    }

    private List<NodeAnswer> knownNodes() {
        ServingParts parts = serving;
        return parts == null ? List.of() : parts.admin().lastKnown();
    }

    /** A stopped replica counts at once, because it no longer learns who leads its group. */
    private boolean isCutOff() {
        return raft.isCutOff() || groups.dead().isPresent() || health.fault().isPresent();
    }

    private boolean isDraining() {
        return drain.isDraining();
    }

    /** Whether load balancers should send requests to this node. */
    private boolean isReady() {
        return !closed && serving() && !isDraining();
    }

    private List<Counter> gatewayCounts() {
        ServingParts parts = serving;
        return parts == null ? List.of() : parts.gatewayCounts();
    }

    private List<OperationUse> operations() {
        ServingParts parts = serving;
        return parts == null ? List.of() : parts.operations();
    }

    /** Must precede the first use of secret memory or random bytes. Idempotent. */
    static void prepare(NodeConfiguration configuration) throws NodeStartException {
        NodeMembership.requireNotRemoved(
                configuration.node().name(), configuration.node().dataDirectory());
        prepareCrypto(configuration);
    }

    /** The part of {@link #prepare} that commands without a running node need too. */
    public static void prepareCrypto(NodeConfiguration configuration) throws NodeStartException {
        ModuleRandom.personalize(configuration.node().name());
        if (configuration.crypto().allowUnlockedMemory()) {
            SecretMemory.allowUnlocked();
        }
        try {
            ApprovedProcess.enter(NodeFoundation.cryptoSettings(configuration));
        } catch (CryptoStartException | RandomFailureException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Starts all components of a node whose key file is not protected; see {@link NodeAssembly#start}. */
    public static ClusteredNode start(NodeConfiguration configuration) throws NodeStartException {
        return start(configuration, KeyFileAccess.plain(configuration));
    }

    static ClusteredNode start(NodeConfiguration configuration, KeyFileAccess keyFile) throws NodeStartException {
        prepare(configuration);
        try (CloseStack started = new CloseStack()) {
            NodeFoundation foundation = NodeFoundation.start(configuration, keyFile, started);
            ClusteredNode node = new ClusteredNode(configuration, foundation);
            started.add(node.drain);
            started.add(node.membership);
            started.add(node.health).start(node.handOver::allTo);
            // Until the revocations of a restore are repeated, the API would accept revoked operators.
            boolean isRestored = PendingRevocations.existIn(DisasterRecovery.raftDirectory(configuration));
            if (isRestored) {
                started.add(node.startServing());
            }
            Optional<RenewableTls> admin = foundation.certificates().admin();
            if (admin.isPresent()) {
                node.api = started.add(
                        AdminEndpoint.start(configuration, admin.get(), node.access(), node.audit.operators()));
            }
            if (!isRestored) {
                node.startServing();
            }
            node.module = started.add(
                    new SelfTestMonitor(node.crypto, configuration.crypto().selfTestEvery(), node::stepAside));
            node.membership.begin(node.new Host());
            node.audit.follow(node::auditTree);
            node.raft.startScrub();
            started.add(node.monitor).start();
            started.add(node.backups).start();
            var unused =
                    node.watch.scheduleWithFixedDelay(node::poll, WATCH_MILLIS, WATCH_MILLIS, TimeUnit.MILLISECONDS);
            started.keep();
            return node;
        } catch (SecretMemoryException
                | RandomFailureException
                | ClusterKeyException
                | TlsFilesException
                | RaftStartException
                | CryptoStartException
                | IOException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private synchronized ServingParts startServing() throws NodeStartException {
        KmsEndpoint kms = new KmsEndpoint(configuration, foundation, this::isReady);
        ServingParts parts = ServingParts.start(
                configuration,
                foundation,
                membership,
                majority,
                this::isCutOff,
                name -> health.verdict().cluster().hasLost(name),
                local,
                kms,
                failure::complete);
        tokens = new TokenProbe();
        serving = parts;
        watch.execute(() -> askTokens(parts));
        var _ = parts.ended().thenRunAsync(this::restartServing, watch);
        return parts;
    }

    private synchronized void restartServing() {
        ServingParts ended = serving;
        if (closed || ended == null) {
            return;
        }
        LOG.warn("the other nodes marked this node as down; rejoining the cluster");
        serving = null;
        CloseStack.close(ended);
        rejoin(NodeStarter.FIRST_PAUSE);
    }

    /** @param pause the delay before the next attempt if this one fails temporarily */
    private synchronized void rejoin(Duration pause) {
        if (closed) {
            return;
        }
        try {
            startServing();
        } catch (NodeStartException | RuntimeException e) {
            if (e instanceof NodeStartException refused && refused.isTemporary()) {
                LOG.warn("cannot rejoin the cluster yet, will retry: {}", e.getMessage());
                var _ = watch.schedule(
                        () -> rejoin(NodeStarter.pauseAfter(pause)), pause.toMillis(), TimeUnit.MILLISECONDS);
            } else {
                failure.complete("the node could not rejoin the cluster: " + e.getMessage());
            }
        }
    }

    /** Asks every token again and again, so that a node whose tokens cannot be loaded does not report that it serves. */
    private void askTokens(ServingParts parts) {
        TokenProbe probe = tokens;
        if (!parts.equals(serving)) {
            return;
        }
        boolean isFirst = !probe.hasEverAnswered();
        Duration pause = probe.record(parts.tokensAnswer(TOKEN_TIMEOUT), System.nanoTime());
        if (isFirst && probe.hasEverAnswered()) {
            Thread.ofVirtual().name("craton-break-glass").start(() -> ensureBreakGlass(parts));
        }
        if (!watch.isShutdown()) {
            var _ = watch.schedule(() -> askTokens(parts), pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** The first node to get here creates the account for the whole cluster, if its configuration has a verifier. */
    private void ensureBreakGlass(ServingParts parts) {
        try {
            if (configuration
                    .admin()
                    .flatMap(admin -> admin.operators().breakGlass())
                    .filter(new OperatorAdministration(parts.operators(), TimeOfDay.CLOCK)::createBreakGlass)
                    .isPresent()) {
                LOG.info("created the break-glass account");
            }
        } catch (OperatorState.OperatorStateUnavailableException e) {
            LOG.warn("cannot check yet whether the break-glass account exists: {}", e.getMessage());
        }
    }

    private Optional<AgreedState<AuditTree, AuditTreeEvent>> auditTree() {
        return Optional.ofNullable(serving).map(ServingParts::auditTree);
    }

    private Optional<AgreedState<SharedAlerts, AlertEvent>> sharedAlerts() {
        return Optional.ofNullable(serving).map(ServingParts::alerts);
    }

    private Map<String, Long> rejectedCalls() {
        return Optional.ofNullable(serving).map(ServingParts::rejectedCalls).orElseGet(Map::of);
    }

    private NodeAccess access() {
        return new NodeAccess() {
            @Override
            public Optional<String> whyNotServing() {
                return ClusteredNode.this.whyNotServing();
            }

            @Override
            public String authorities() {
                return CertificatesPem.write(
                        foundation.certificates().node().current().authorities());
            }

            @Override
            public Optional<AdminService> admin() {
                return Optional.ofNullable(serving).map(ServingParts::admin);
            }

            @Override
            public Optional<HsmService> hsm() {
                return Optional.ofNullable(serving).map(ServingParts::service);
            }

            @Override
            public Optional<OperatorSignInService> operators() {
                return Optional.ofNullable(serving).map(ServingParts::signIn);
            }

            @Override
            public Optional<OperatorSettingsService> operatorSettings() {
                return Optional.of(foundation.operatorSettings());
            }

            @Override
            public Optional<BackupScheduler> backups() {
                return Optional.of(backups);
            }

            @Override
            public Optional<TokenBackups> tokenBackups() {
                return Optional.ofNullable(serving)
                        .map(parts -> NodeBackups.ofTokens(configuration, foundation, parts));
            }

            @Override
            public Optional<DeviceService> devices() {
                return Optional.of(foundation.devices());
            }

            @Override
            public Optional<StorageStatus> storage() {
                return Optional.of(raft.storage());
            }

            @Override
            public AlertBoard alerts() {
                return alerts;
            }

            @Override
            public Optional<ClientCertificateService> clientCertificates() {
                return Optional.of(clientCertificates);
            }

            @Override
            public void repeatSelfTests() {
                crypto.repeatSelfTests();
            }

            @Override
            public Optional<ClusterUpgrade> upgrade() {
                return Optional.ofNullable(serving).map(ServingParts::upgrade);
            }

            @Override
            public Optional<AttestationService> attestation() {
                return Optional.ofNullable(serving).map(ServingParts::attestation);
            }

            @Override
            public Optional<ApprovalService> approvals() {
                return Optional.ofNullable(serving).map(ServingParts::approvals);
            }

            @Override
            public Optional<ApplicationService> applications() {
                return Optional.ofNullable(serving).map(ServingParts::applications);
            }

            @Override
            public AuditLogService audit() {
                return new AuditLogService(
                        audit.files(),
                        audit.cluster(),
                        audit.exports(),
                        ClusteredNode.this::auditTree,
                        audit::problems);
            }

            @Override
            public Optional<NodeMemory> memory() {
                return Optional.ofNullable(serving).map(ServingParts::memory);
            }

            @Override
            public Optional<KeyUseCollector> keyUses() {
                return Optional.ofNullable(serving).map(ServingParts::keyUses);
            }

            @Override
            public List<ApplicationCounts> applicationCounts() {
                return Optional.ofNullable(serving)
                        .map(ServingParts::applicationCounts)
                        .orElseGet(List::of);
            }

            @Override
            public Optional<KeyReplacement> keys() {
                return Optional.ofNullable(serving).map(ServingParts::keys);
            }

            @Override
            public Optional<KeyProtectionService> keyProtection() {
                return Optional.ofNullable(serving).map(ServingParts::keyProtection);
            }

            @Override
            public long tokenChanges() {
                return raft.groups().stream()
                        .filter(group -> !group.equals(GroupId.META))
                        .mapToLong(raft::lastChange)
                        .sum();
            }

            @Override
            public NodeDescription self() {
                return local.describe();
            }

            @Override
            public boolean isReady() {
                return ClusteredNode.this.isReady();
            }
        };
    }

    /** Drains this node and closes its gateway, so that applications fail over to another node. */
    private void stepAside() {
        var _ = local.drain(true);
        ServingParts parts = serving;
        if (parts != null) {
            parts.closeGateway();
        }
    }

    private void poll() {
        try {
            if (!membership.isLeaving() && groups.dead().isPresent()) {
                handleStoppedReplica();
            }
            handOver.rebalance();
        } catch (RuntimeException e) {
            LOG.warn("the periodic check of the replicas failed: {}", e.toString());
        }
    }

    /** Until a restart can help, the node stays up without applications, so that it can report the fault. */
    private void handleStoppedReplica() {
        StorageStatus storage = raft.storage();
        if (storage.needsRestart() && disk.problem().isEmpty()) {
            restart.complete(String.join("; ", storage.faults()));
            return;
        }
        // The other nodes come first, because closing waits for running requests.
        if (!handedOver) {
            handedOver = true;
            handOver.all();
        }
        Optional.ofNullable(serving).ifPresent(ServingParts::closeGateway);
    }

    @Override
    public Optional<String> fault() {
        return disk.lackOfSpace()
                .or(() -> raft.storage().faults().stream().findFirst())
                .or(() -> raft.storage().rebuilds().stream()
                        .filter(rebuild -> rebuild.finished().isEmpty())
                        .map(StorageStatus.Rebuild::describe)
                        .findFirst())
                .or(() -> audit.isWritable()
                        ? Optional.empty()
                        : Optional.of("the audit log cannot be written; check the disk of " + disk.directory()
                                + ", which needs " + (DiskReserve.BYTES >> 20) + " MiB of free space"))
                .or(() -> health.fault().map(symptom -> "the node is unhealthy: " + symptom));
    }

    @Override
    public Optional<String> profileConflict() {
        return foundation.certificates().node().profile().conflict();
    }

    OpenKeyFile copyClusterKeys() {
        return foundation.clusterKey().copyKeys();
    }

    @Override
    public CompletionStage<String> restart() {
        return restart;
    }

    @Override
    public boolean serving() {
        return whyNotServing().isEmpty();
    }

    /** Causes come before their effects. */
    private Optional<String> whyNotServing() {
        ServingParts parts = serving;
        if (health.fault().isPresent()) {
            return Optional.of("it is unhealthy; the alerts of the other nodes give the symptom");
        } else if (!audit.isWritable()) {
            return Optional.of("its audit log cannot be written");
        } else if (!groups.ready()) {
            return Optional.of("a group has no leader, or its replica here is not ready");
        } else if (parts == null || !parts.isGatewayOpen()) {
            return Optional.of("it is starting or stopping");
        } else if (!parts.node().time().isAgreed()) {
            return Optional.of("it does not know the cluster time");
        }
        return tokens.isAnswering() ? Optional.empty() : Optional.of("a token does not answer it");
    }

    /** Reacts to changes in this node's membership. */
    private final class Host implements NodeMembership.Host {
        @Override
        public void mayServe() {
            ServingParts parts = serving;
            if (parts != null && groups.dead().isEmpty()) {
                try {
                    parts.openGateway();
                } catch (NodeStartException e) {
                    failure.complete(String.valueOf(e.getMessage()));
                }
            }
        }

        @Override
        public void leave() {
            stepAside();
        }

        @Override
        public void removed(String message) {
            failure.complete(message);
        }
    }

    @Override
    public boolean hasMajority() {
        return !majority.isLost();
    }

    @Override
    public boolean hasFailedSelfTest() {
        return crypto.state() == ModuleState.ERROR;
    }

    @Override
    public List<NodeReport.Group> groups() {
        return groups.all();
    }

    @Override
    public List<String> groupsLed() {
        return groups.led();
    }

    @Override
    public CompletionStage<String> failure() {
        return failure;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        watch.shutdownNow();
        health.close();
        monitor.close();
        backups.close();
        if (api != null) {
            CloseStack.close(api);
        }
        if (module != null) {
            CloseStack.close(module);
        }
        CloseStack.close(membership);
        CloseStack.close(drain);
        ServingParts parts = serving;
        if (parts != null) {
            handOver.all();
            CloseStack.close(parts);
        }
        foundation.close();
    }
}
