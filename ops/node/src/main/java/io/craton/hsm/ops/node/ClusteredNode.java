package io.craton.hsm.ops.node;

import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.audit.AuditLogService;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.ModuleState;
import io.craton.hsm.crypto.backend.CryptoStartException;
import io.craton.hsm.crypto.memory.SecretMemoryException;
import io.craton.hsm.crypto.random.RandomFailureException;
import io.craton.hsm.crypto.seal.ClusterKeyException;
import io.craton.hsm.crypto.seal.OpenKeyFile;
import io.craton.hsm.ops.admin.Drain;
import io.craton.hsm.ops.admin.LocalNode;
import io.craton.hsm.ops.alerts.AlertBoard;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.api.status.NodeReport;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.KeyFileAccess;
import io.craton.hsm.ops.members.MemberKeyService;
import io.craton.hsm.ops.members.MemberKeysFile;
import io.craton.hsm.ops.members.PendingMembers;
import io.craton.hsm.ops.monitor.AlertMonitor;
import io.craton.hsm.ops.node.leader.LeadershipHandOver;
import io.craton.hsm.ops.node.restore.PendingRevocations;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.route.LocalServices;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.raft.RaftStartException;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A running cluster node: the {@link NodeFoundation} and, on top of it, the {@link ServingParts}. If the other nodes
 * mark this node as down because it was paused or partitioned, its actor system terminates. The serving parts are then
 * restarted within the same process. Thread-safe.
 */
public final class ClusteredNode implements NodeAssembly.Running, NodeAccess {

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
    private final NodeStatus status;
    private final LocalServices localServices;
    private final AlertMonitor monitor;
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final ReplicaWatch replicas;
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("craton-watch").factory());

    private final Rejoiner serving = new Rejoiner(this::startServing, watch, failure::complete);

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
        DataDisk disk = DataDisk.of(configuration);
        this.groups = new GroupReports(raft);
        this.majority = new Majority(raft.groups(), System::nanoTime);
        raft.addListener(majority);
        this.health = new HealthMonitor(raft, audit::backlog, () -> parts().map(ServingParts::health));
        this.membership = new NodeMembership(
                raft,
                new MemberKeyService(
                        raft,
                        foundation.certificates().node(),
                        new MemberKeysFile(configuration.node().dataDirectory()),
                        () -> agreed(MemberKeyService.KIND)),
                groups,
                NodeFoundation.peers(configuration),
                configuration.node().dataDirectory(),
                this::knownNodes,
                () -> agreed(PendingMembers.KIND),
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
                this::isServing,
                () -> parts().map(it -> it.listeners().counts()).orElse(List.of()),
                () -> parts().map(it -> it.node().operations()).orElse(List.of()),
                group -> ifServing(ServingServices::keyReplacement).flatMap(keys -> keys.left(group)),
                configuration.gateway().network().map(NodeConfiguration.Network::advertised),
                configuration.kmsUrl(),
                configuration.kmipAddress());
        this.replicas = new ReplicaWatch(raft, groups, disk, membership::isLeaving, handOver, this::closeListeners);
        this.status = new NodeStatus(foundation, local, groups, health, disk, this::parts);
        this.backups = NodeBackups.scheduler(configuration, foundation, this::parts, groups, this::backupMade);
        this.localServices = new LocalServices(
                configuration.node().name(),
                status,
                foundation.operatorSettings(),
                foundation.watchClients(configuration, this::parts),
                backups,
                foundation.devices(),
                new AlertBoard(),
                new AuditLogService(audit.files(), audit.cluster(), audit.exports(), this::auditTree, audit::problems));
        this.monitor = new AlertMonitor(
                configuration,
                this,
                () -> agreed(SharedAlerts.KIND),
                () -> ifServing(it -> it.traffic().rejectedCalls()).orElse(Map.of()),
                () -> health.verdict().cluster().symptoms());
    }

    private List<NodeAnswer> knownNodes() {
        return ifServing(it -> it.admin().lastKnown()).orElse(List.of());
    }

    private boolean isDraining() {
        return drain.isDraining();
    }

    /** Whether load balancers should send requests to this node. */
    private boolean isReady() {
        return !closed && isServing() && !isDraining();
    }

    /** Starts all components of a node whose key file is not protected; see {@link NodeAssembly#start}. */
    public static ClusteredNode start(NodeConfiguration configuration) throws NodeStartException {
        return start(configuration, NodeMode.CLUSTER, KeyFileAccess.plain(configuration));
    }

    static ClusteredNode start(NodeConfiguration configuration, NodeMode mode, KeyFileAccess keyFile)
            throws NodeStartException {
        NodeFoundation.prepare(configuration);
        try (CloseStack started = new CloseStack()) {
            NodeFoundation foundation = NodeFoundation.start(configuration, mode, keyFile, started);
            ClusteredNode node = new ClusteredNode(configuration, foundation);
            started.add(node.drain);
            started.add(node.membership);
            started.add(node.health).start(node.handOver::allTo);
            node.startInterfaces(started);
            node.module = started.add(
                    new SelfTestMonitor(node.crypto, configuration.crypto().selfTestEvery(), node::stepAside));
            Host host = node.new Host();
            node.membership.begin(host);
            if (!mode.prepared().isDone()) {
                var _ = mode.prepared().thenRun(host::mayServe);
            }
            node.audit.follow(node::auditTree);
            node.raft.startScrub();
            started.add(node.monitor).start();
            started.add(node.backups).start();
            node.replicas.start(node.watch);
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

    private interface Starting extends AutoCloseable {
        /** Waits for the end of the start. */
        @Override
        void close() throws NodeStartException;
    }

    /** Starts the administration API and the serving parts at the same time, because each takes long. */
    private void startInterfaces(CloseStack started) throws NodeStartException {
        FutureTask<Optional<AdminEndpoint>> admin = new FutureTask<>(this::startAdmin);
        // Until the revocations of a restore are repeated, the API would accept revoked operators.
        if (PendingRevocations.existIn(DisasterRecovery.raftDirectory(configuration))) {
            started.add(serving).start();
            admin.run();
            api = NodeStarter.resultOf(admin).map(started::add).orElse(null);
            return;
        }
        Thread.ofPlatform().daemon().name("craton-admin-start").start(admin);
        // The API is closed with the rest even if serving fails. Its own failure is then only a suppressed one.
        try (Starting _ =
                () -> api = NodeStarter.resultOf(admin).map(started::add).orElse(null)) {
            started.add(serving).start();
        }
    }

    private Optional<AdminEndpoint> startAdmin() throws NodeStartException {
        Optional<RenewableTls> tls = foundation.certificates().admin();
        return tls.isEmpty()
                ? Optional.empty()
                : Optional.of(AdminEndpoint.start(configuration, tls.get(), this, audit.operators()));
    }

    private ServingParts startServing() throws NodeStartException {
        return ServingParts.start(
                configuration,
                foundation,
                membership,
                majority,
                status::isCutOff,
                name -> health.verdict().lost().contains(name),
                local,
                new KmsEndpoint(configuration, foundation, this::isReady),
                failure::complete);
    }

    private Optional<AgreedState<AuditTree, AuditTreeEvent>> auditTree() {
        return agreed(AuditTreeUpdater.KIND);
    }

    private <S, E> Optional<AgreedState<S, E>> agreed(AgreedKind<S, E> kind) {
        return parts().map(parts -> parts.agreed().state(kind));
    }

    @Override
    public LocalServices local() {
        return localServices;
    }

    @Override
    public <T> Optional<T> ifServing(Function<ServingServices, T> service) {
        return parts().map(ServingParts::services).map(service);
    }

    private Optional<ServingParts> parts() {
        return serving.parts();
    }

    private void backupMade(Instant time) {
        monitor.backupMade(time);
    }

    /** Drains this node and closes its gateway, so that applications fail over to another node. */
    private void stepAside() {
        var _ = local.drain(true);
        closeListeners();
    }

    private void closeListeners() {
        parts().ifPresent(parts -> parts.listeners().close());
    }

    @Override
    public Optional<String> fault() {
        return status.fault();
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
        return replicas.restart();
    }

    @Override
    public boolean isServing() {
        return status.whyNotServing().isEmpty();
    }

    /** Reacts to changes in this node's membership. */
    private final class Host implements NodeMembership.Host {
        @Override
        public void mayServe() {
            ServingParts parts = parts().orElse(null);
            if (parts != null && groups.dead().isEmpty()) {
                try {
                    parts.listeners().open();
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
        serving.stopRejoining();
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
        if (parts().isPresent()) {
            handOver.all();
        }
        serving.close();
        foundation.close();
    }
}
