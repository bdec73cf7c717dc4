package io.craton.hsm.ops.node;

import io.craton.hsm.actors.HsmNode;
import io.craton.hsm.actors.access.ApplicationCounts;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.ClusterAdmin;
import io.craton.hsm.actors.admin.NodeDescription.Counter;
import io.craton.hsm.actors.admin.NodeFacts;
import io.craton.hsm.actors.admin.QuestionActor;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.downing.DowningLeases;
import io.craton.hsm.actors.downing.LeaseSetup;
import io.craton.hsm.actors.health.HealthExchange;
import io.craton.hsm.actors.memory.HeapExchange;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.NodeSystemException;
import io.craton.hsm.actors.system.NodeSystemSettings;
import io.craton.hsm.actors.system.Roster;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.audit.AuditTreeUpdater;
import io.craton.hsm.auth.certificate.UsedCertificates;
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.HandshakeQueue;
import io.craton.hsm.core.tls.MemberKeys;
import io.craton.hsm.core.tls.OpenConnections;
import io.craton.hsm.core.tls.RefusedHandshakes;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.gateway.GatewayServer;
import io.craton.hsm.gateway.GatewaySettings;
import io.craton.hsm.gateway.GatewayStartException;
import io.craton.hsm.gateway.NetworkSettings;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.kms.KmsListener;
import io.craton.hsm.listener.HttpsConnector;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.alerts.AlertEvent;
import io.craton.hsm.ops.alerts.SharedAlerts;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.AgreedApprovals;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.attest.AgreedAttestation;
import io.craton.hsm.ops.backup.BackupRuns;
import io.craton.hsm.ops.backup.BackupSchedule;
import io.craton.hsm.ops.backup.BackupScheduler;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.keyring.FormerKeyRemoval;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.members.MemberKeyService;
import io.craton.hsm.ops.members.MembershipEvent;
import io.craton.hsm.ops.members.PendingMembers;
import io.craton.hsm.ops.metrics.KmsMetrics;
import io.craton.hsm.ops.node.restore.PendingRevocations;
import io.craton.hsm.ops.operators.AgreedOperators;
import io.craton.hsm.ops.operators.AgreedSettings;
import io.craton.hsm.ops.operators.ClientCertificateService;
import io.craton.hsm.ops.operators.OperatorSettingsService.Following;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import io.craton.hsm.ops.upgrade.KnownLevel;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.journal.JournalRouter;
import io.craton.hsm.raft.journal.RaftJournalSetup;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/**
 * The components that serve applications: the actor system, its actors, the gateway and the KMS listener. They start and
 * stop together, and can be restarted on the same Raft node. Thread-safe.
 */
final class ServingParts implements AutoCloseable {
    private final CryptoModule crypto;
    private final NodeSystem system;
    private final HealthExchange health;
    private final HsmNode node;
    private final HsmService service;
    private final ClusterAdmin admin;
    private final AgreedStates agreed;
    private final HeapExchange heaps;
    private final AgreedOperators operators;
    private final OperatorSignInService signIn;
    private final Following certificateChanges;
    private final ClusterUpgrade upgrade;
    private final KeyReplacement keys;
    private final KeyProtectionService keyProtection;
    private final AttestationService attestation;
    private final ApprovalService approvals;
    private final ApplicationService applications;
    private final GatewaySettings gatewaySettings;
    private final KmsEndpoint kmsEndpoint;

    /** Null while the gateway is closed. Written while holding this object's lock. */
    private volatile @Nullable GatewayServer gateway;

    /** Null while the gateway is closed, or if it is not configured. Written while holding this object's lock. */
    private volatile @Nullable KmsListener kms;

    private boolean closed;

    private ServingParts(
            CryptoModule crypto,
            NodeSystem system,
            HsmNode node,
            HsmService service,
            ClusterAdmin admin,
            AgreedStates agreed,
            HeapExchange heaps,
            AgreedOperators operators,
            OperatorSignInService signIn,
            Following certificateChanges,
            ClusterUpgrade upgrade,
            KeyReplacement keys,
            KeyProtectionService keyProtection,
            AttestationService attestation,
            ApprovalService approvals,
            ApplicationService applications,
            GatewaySettings gatewaySettings,
            KmsEndpoint kmsEndpoint) {
        this.crypto = crypto;
        this.system = system;
        this.health = HealthExchange.start(system);
        this.node = node;
        this.service = service;
        this.admin = admin;
        this.agreed = agreed;
        this.heaps = heaps;
        this.operators = operators;
        this.signIn = signIn;
        this.certificateChanges = certificateChanges;
        this.upgrade = upgrade;
        this.keys = keys;
        this.keyProtection = keyProtection;
        this.attestation = attestation;
        this.approvals = approvals;
        this.applications = applications;
        this.gatewaySettings = gatewaySettings;
        this.kmsEndpoint = kmsEndpoint;
    }

    /**
     * Does not take ownership of its arguments.
     *
     * @param isCutOff whether clients that wait for an answer should move to another node
     * @param isLost whether the link to a node is broken
     * @param failed called with a one-line reason if this build cannot run in this cluster
     */
    static ServingParts start(
            NodeConfiguration configuration,
            NodeFoundation foundation,
            NodeMembership membership,
            Majority majority,
            BooleanSupplier isCutOff,
            Predicate<String> isLost,
            NodeFacts facts,
            KmsEndpoint kms,
            Consumer<String> failed)
            throws NodeStartException {
        NodeCertificates certificates = foundation.certificates();
        ClusterKey clusterKey = foundation.clusterKey();
        KnownLevel level = foundation.level();
        NodeAudit audit = foundation.audit();
        CryptoModule crypto = foundation.crypto();
        RaftNode raft = foundation.raft();
        NodeSystemSettings settings = settings(configuration, certificates.node(), membership.roster());
        LeaseSetup leases = new LeaseSetup();
        try (CloseStack started = new CloseStack()) {
            NodeSystem system = started.add(NodeSystem.start(
                    settings,
                    new RaftJournalSetup(raft, name -> address(settings, name)),
                    ClusterStates.sealing(clusterKey),
                    leases));
            RaftConsensus consensus = new RaftConsensus(
                    raft,
                    JournalRouter.get(Adapter.toClassic(system.system())),
                    configuration.cluster().tokenGroups(),
                    membership.steady(),
                    majority,
                    isLost);
            NodeMemory memory = new NodeMemory(
                    consensus,
                    Runtime.getRuntime().maxMemory(),
                    configuration.node().dataDirectory().toFile().getTotalSpace());
            HsmNode node = started.add(HsmNode.start(
                    system,
                    consensus,
                    crypto,
                    clusterKey,
                    LoginSecrets.in(configuration.node().dataDirectory().resolve(LoginSecrets.DIRECTORY)),
                    memory,
                    configuration.cluster().slots(),
                    configuration.crypto().threads(),
                    configuration.crypto().pinIterations(),
                    configuration.pkcs11().maxFailedLogins(),
                    configuration.gateway().minority(),
                    InstantSource.system(),
                    foundation.devices()));
            TimeOfDay.CLOCK.follow(node.time());
            foundation.devices().connect(system, node::surveyDevice);
            ClusterAdmin admin = started.add(node.startAdmin(system, consensus, facts, TimeOfDay.CLOCK));
            audit.cluster()
                    .connect(QuestionActor.start(
                            system, QuestionActor.Topic.AUDIT, admin::lastKnown, audit.cluster()::answer));
            AgreedStates agreed = started.add(AgreedStates.start(system, consensus, ClusterStates.AGREED));
            leases.agreeIn(agreed.state(DowningLeases.KIND));
            HeapExchange heaps = started.add(
                    new HeapExchange(agreed.state(HeapExchange.KIND), memory, raft.name(), system.settings()::names)
                            .start());
            AgreedOperators operators = new AgreedOperators(agreed.state(AgreedOperators.KIND));
            Following certificateChanges = started.add(foundation
                    .operatorSettings()
                    .certificates()
                    .follow(agreed, listener -> raft.addChangeListener(GroupId.META, listener)));
            OperatorSignInService signIn = started.add(OperatorSignInService.open(
                    configuration,
                    foundation.operatorSettings(),
                    new AgreedSettings(agreed),
                    operators,
                    clusterKey,
                    audit.operators()));
            ClusterUpgrade upgrade =
                    started.add(new ClusterUpgrade(agreed.state(ClusterUpgrade.KIND), admin, level, failed));
            KeyReplacement keys = started.add(new KeyReplacement(
                    agreed.state(KeyReplacement.KIND),
                    clusterKey,
                    crypto,
                    raft,
                    admin::nodes,
                    () -> ClusterKeyCheck.remember(
                            clusterKey, configuration.node().dataDirectory()),
                    new FormerKeyRemoval(
                            raft,
                            JournalRouter.get(Adapter.toClassic(system.system())),
                            node.sealing(),
                            ClusterStates.journals(agreed, clusterKey),
                            clusterKey,
                            admin::lastKnown)));
            KeyProtectionService keyProtection = started.add(new KeyProtectionService(
                    agreed.state(KeyProtectionService.KIND),
                    clusterKey,
                    configuration,
                    membership.roster(),
                    certificates.node(),
                    admin::lastKnown,
                    audit.operators()));
            ApprovalService approvals = started.add(new ApprovalService(
                    new AgreedApprovals(agreed.state(AgreedApprovals.KIND)),
                    audit.operators(),
                    OperatorSignInService.CLOCK));
            ApplicationService applications = started.add(new ApplicationService(
                    system,
                    consensus,
                    agreed,
                    clusterKey,
                    listener -> raft.addChangeListener(GroupId.META, listener),
                    node.traffic()::denied,
                    TimeOfDay.CLOCK));
            node.reserveNamesOf(applications::policies);
            applications.recordRejectionsIn(audit.operators());
            HsmService audited = audit.of(node.service());
            new PendingRevocations(
                            admin,
                            audited,
                            applications,
                            foundation.operatorSettings(),
                            new OperatorAdministration(operators, TimeOfDay.CLOCK),
                            audit.operators())
                    .repeatAll(DisasterRecovery.raftDirectory(configuration));
            ServingParts parts = new ServingParts(
                    crypto,
                    system,
                    node,
                    audited,
                    admin,
                    agreed,
                    heaps,
                    operators,
                    signIn,
                    certificateChanges,
                    upgrade,
                    keys,
                    keyProtection,
                    new AttestationService(
                            new AgreedAttestation(agreed),
                            crypto,
                            clusterKey,
                            new AttestationService.Issuer(
                                    configuration.cluster().name(),
                                    raft.name(),
                                    ProgramVersion.number(),
                                    admin.time())),
                    approvals,
                    applications,
                    gateway(configuration.gateway(), certificates, raft.name())
                            .withAdmission(applications.admission())
                            .withCutOff(isCutOff)
                            .withApprovedMode(crypto.isInApprovedMode()),
                    kms);
            if (membership.mayServe()) {
                parts.openGateway();
            }
            started.keep();
            return parts;
        } catch (NodeSystemException | IllegalArgumentException | IOException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static GatewaySettings gateway(
            NodeConfiguration.Gateway configured, NodeCertificates certificates, String node) {
        return GatewaySettings.of(configured.socket(), node)
                .withMaxConnections(configured.maxConnections())
                .withLimits(configured.limits())
                .withNetwork(configured
                        .network()
                        .map(network -> new NetworkSettings(
                                Hosts.SYSTEM.listenAddress(network.host()),
                                network.port(),
                                certificates.gateway().orElseThrow(),
                                network.maxConnections())));
    }

    /** Waits up to {@code timeout} for every token to respond, and returns whether all did. */
    boolean tokensAnswer(Duration timeout) {
        return node.tokensAnswer(timeout);
    }

    /**
     * Completes when the actor system terminates, after {@link #close} or because other nodes marked this node as down.
     */
    CompletionStage<Void> ended() {
        return system.ended();
    }

    HealthExchange health() {
        return health;
    }

    HsmService service() {
        return service;
    }

    AdminService admin() {
        return admin;
    }

    OperatorState operators() {
        return operators;
    }

    OperatorSignInService signIn() {
        return signIn;
    }

    ClusterUpgrade upgrade() {
        return upgrade;
    }

    KeyReplacement keys() {
        return keys;
    }

    KeyProtectionService keyProtection() {
        return keyProtection;
    }

    AttestationService attestation() {
        return attestation;
    }

    ApprovalService approvals() {
        return approvals;
    }

    ApplicationService applications() {
        return applications;
    }

    HsmNode node() {
        return node;
    }

    NodeMemory memory() {
        return heaps.memory();
    }

    KeyUseCollector keyUses() {
        return node.keyUses();
    }

    List<ApplicationCounts> applicationCounts() {
        return node.traffic().counts();
    }

    List<OperationUse> operations() {
        return node.operations();
    }

    AgreedState<MemberKeys, MemberKeyService.Replaced> memberKeys() {
        return agreed.state(MemberKeyService.KIND);
    }

    AgreedState<UsedCertificates, ClientCertificateService.Added> usedCertificates() {
        return agreed.state(ClientCertificateService.KIND);
    }

    /** The pending node removals. */
    AgreedState<PendingMembers, MembershipEvent> pendingMembers() {
        return agreed.state(PendingMembers.KIND);
    }

    /** The totals of this node, by application. */
    Map<String, Long> rejectedCalls() {
        return node.traffic().rejectedCalls();
    }

    AgreedState<SharedAlerts, AlertEvent> alerts() {
        return agreed.state(SharedAlerts.KIND);
    }

    BackupScheduler.States backupStates() {
        return new BackupScheduler.States(agreed.state(BackupSchedule.KIND), agreed.state(BackupRuns.KIND));
    }

    /** The cluster's audit tree. */
    AgreedState<AuditTree, AuditTreeEvent> auditTree() {
        return agreed.state(AuditTreeUpdater.KIND);
    }

    /** Opens the gateway and the KMS listener, unless they are already open or a self-test has failed. */
    synchronized void openGateway() throws NodeStartException {
        if (gateway == null && !closed && keys.isActiveKeyKnown() && crypto.serveApplications(true)) {
            try {
                gateway = GatewayServer.start(
                        gatewaySettings, service, new KnownGateways(admin::lastKnown, System::nanoTime));
                kms = kmsEndpoint.open(applications, service, admin.time()).orElse(null);
            } catch (GatewayStartException | IOException e) {
                closeGateway();
                throw new NodeStartException(String.valueOf(e.getMessage()), e);
            }
        }
    }

    /** Closes the gateway and the KMS listener, so that applications fail over. Both wait for requests in progress. */
    synchronized void closeGateway() {
        GatewayServer open = gateway;
        KmsListener listener = kms;
        gateway = null;
        kms = null;
        try (ExecutorService together = Executors.newVirtualThreadPerTaskExecutor()) {
            if (listener != null) {
                together.execute(() -> CloseStack.close(listener));
            }
            if (open != null) {
                open.close();
            }
        }
        if (open != null) {
            crypto.serveApplications(false);
        }
    }

    boolean isGatewayOpen() {
        return gateway != null;
    }

    /** The counters of the gateway and of the KMS listener. Empty while they are closed. */
    List<Counter> gatewayCounts() {
        List<Counter> counts = new ArrayList<>();
        counts.add(new Counter("anonymousConnectionsClosed", OpenConnections.evicted()));
        counts.add(new Counter("handshakesWaiting", HandshakeQueue.waitingInAll()));
        counts.add(new Counter("tlsHandshakesRefused", RefusedHandshakes.total()));
        counts.add(new Counter("httpLimitsExceeded", HttpsConnector.limitsExceeded()));
        Optional.ofNullable(gateway)
                .ifPresent(open -> counts.addAll(
                        GatewayCounts.of(open.metrics(), node.dispatcher().load())));
        for (KmsListener.Count it :
                Optional.ofNullable(kms).map(KmsListener::counts).orElseGet(List::of)) {
            counts.add(new Counter(KmsMetrics.REQUESTS, List.of(it.protocol(), it.outcome()), it.requests()));
        }
        return counts;
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            closeGateway();
        }
        applications.close();
        approvals.close();
        keyProtection.close();
        keys.close();
        upgrade.close();
        signIn.close();
        certificateChanges.close();
        heaps.close();
        agreed.close();
        admin.close();
        node.close();
        system.close();
    }

    private static NodeSystemSettings settings(NodeConfiguration configuration, RenewableTls tls, Roster roster) {
        return new NodeSystemSettings(
                        configuration.cluster().name(),
                        configuration.node().name(),
                        roster,
                        tls,
                        configuration.pkcs11().minPinBytes())
                .listeningOn(Hosts.SYSTEM.listenAddress(configuration.peerHost()));
    }

    /** Throws for a leader that this node does not know as a member yet; the caller retries. */
    private static Address address(NodeSystemSettings settings, String node) {
        return settings.addressOf(node)
                .orElseThrow(() -> new IllegalArgumentException("no node of this cluster is named " + node));
    }
}
