package io.craton.hsm.ops.node;

import io.craton.hsm.actors.HsmNode;
import io.craton.hsm.actors.admin.ClusterAdmin;
import io.craton.hsm.actors.admin.NodeFacts;
import io.craton.hsm.actors.admin.QuestionActor;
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
import io.craton.hsm.auth.signin.OperatorAdministration;
import io.craton.hsm.auth.state.OperatorState;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.core.tls.RenewableTls;
import io.craton.hsm.core.tls.TlsFilesException;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.ops.admin.NodeCertificates;
import io.craton.hsm.ops.applications.ApplicationService;
import io.craton.hsm.ops.approvals.AgreedApprovals;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.approvals.ApprovalWebhook;
import io.craton.hsm.ops.approvals.ApprovedAccess;
import io.craton.hsm.ops.approvals.MemberRuns;
import io.craton.hsm.ops.attest.AgreedAttestation;
import io.craton.hsm.ops.config.Hosts;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.conversion.KeyConversion;
import io.craton.hsm.ops.keyring.FormerKeyRemoval;
import io.craton.hsm.ops.keyring.KeyProtectionService;
import io.craton.hsm.ops.keyring.KeyReplacement;
import io.craton.hsm.ops.node.restore.PendingRevocations;
import io.craton.hsm.ops.operators.AgreedOperators;
import io.craton.hsm.ops.operators.AgreedSettings;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.program.ProgramVersion;
import io.craton.hsm.ops.route.ServingServices;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import io.craton.hsm.ops.upgrade.KnownLevel;
import io.craton.hsm.raft.GroupId;
import io.craton.hsm.raft.journal.JournalRouter;
import io.craton.hsm.raft.journal.RaftJournalSetup;
import io.craton.hsm.raft.replica.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The components that serve applications: the actor system, its actors, the gateway and the KMS listener. They start and
 * stop together, and can be restarted on the same Raft node. Thread-safe.
 */
final class ServingParts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServingParts.class);
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(1);

    private final NodeConfiguration configuration;
    private final NodeSystem system;
    private final HealthExchange health;
    private final HsmNode node;
    private final AgreedStates agreed;
    private final ServingServices services;
    private final ApplicationListeners listeners;
    private final CloseStack running;
    private final TokenProbe tokens = new TokenProbe();
    private volatile boolean closed;

    private ServingParts(
            NodeConfiguration configuration,
            NodeSystem system,
            HsmNode node,
            AgreedStates agreed,
            ServingServices services,
            ApplicationListeners listeners,
            CloseStack running) {
        this.configuration = configuration;
        this.system = system;
        this.health = HealthExchange.start(system);
        this.node = node;
        this.agreed = agreed;
        this.services = services;
        this.listeners = listeners;
        this.running = running;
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
                    feature -> feature.isIn(level.get()),
                    foundation.devices(),
                    new KeyConversion(),
                    foundation.erasesAtOnce()));
            TimeOfDay.CLOCK.follow(node.time());
            foundation.devices().connect(system, node::surveyDevice);
            ClusterAdmin admin = started.add(node.startAdmin(system, consensus, facts, TimeOfDay.CLOCK));
            audit.cluster()
                    .connect(QuestionActor.start(
                            system, QuestionActor.Topic.AUDIT, admin::lastKnown, audit.cluster()::answer));
            AgreedStates agreed = started.add(AgreedStates.start(system, consensus, ClusterStates.AGREED));
            leases.agreeIn(agreed.state(DowningLeases.KIND));
            started.add(new HeapExchange(agreed.state(HeapExchange.KIND), memory, raft.name(), system.settings()::names)
                    .start());
            AgreedOperators operators = new AgreedOperators(agreed.state(AgreedOperators.KIND));
            started.add(foundation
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
                    OperatorSignInService.CLOCK,
                    new MemberRuns(admin),
                    ApprovalService::verifierOf,
                    webhook(configuration, started)));
            node.useApprovalsOf(new ApprovedAccess(
                    approvals,
                    () -> foundation.operatorSettings().latest().settings().approvals(),
                    node.time()));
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
            started.add(applications.startRenewals(audit.operators()));
            HsmService audited = audit.of(node.service());
            new PendingRevocations(
                            admin,
                            audited,
                            applications,
                            foundation.operatorSettings(),
                            new OperatorAdministration(operators, TimeOfDay.CLOCK),
                            approvals,
                            audit.operators())
                    .repeatAll(DisasterRecovery.raftDirectory(configuration));
            AttestationService attestation = new AttestationService(
                    new AgreedAttestation(agreed),
                    crypto,
                    clusterKey,
                    new AttestationService.Issuer(
                            configuration.cluster().name(), raft.name(), ProgramVersion.number(), admin.time()));
            ServingServices services = new ServingServices(
                    audited,
                    admin,
                    signIn,
                    approvals,
                    applications,
                    new KeyGrants(applications::policies),
                    NodeBackups.ofTokens(configuration, foundation, node),
                    upgrade,
                    keys,
                    keyProtection,
                    attestation,
                    memory,
                    node.keyUses(),
                    node.traffic());
            ApplicationListeners listeners =
                    new ApplicationListeners(configuration, foundation, node, services, isCutOff, kms);
            started.<AutoCloseable>add(listeners::end);
            if (membership.mayServe()) {
                listeners.open();
            }
            return new ServingParts(configuration, system, node, agreed, services, listeners, started.handOver());
        } catch (NodeSystemException | IllegalArgumentException | IOException | TlsFilesException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static Consumer<ApprovalService.StoredRequest> webhook(NodeConfiguration configuration, CloseStack started)
            throws TlsFilesException {
        NodeConfiguration.HttpReceiver where = configuration.approvalWebhook().orElse(null);
        return where == null
                ? _ -> {}
                : started.add(new ApprovalWebhook(
                        where.url(),
                        AuditReceivers.authorities(where),
                        configuration.cluster().name()));
    }

    /** Asks every token again and again, so that a node whose tokens cannot be loaded does not report that it serves. */
    void probeTokens(ScheduledExecutorService timer) {
        timer.execute(() -> askTokens(timer));
    }

    private void askTokens(ScheduledExecutorService timer) {
        if (closed) {
            return;
        }
        boolean isFirst = !tokens.hasEverAnswered();
        Duration pause = tokens.record(node.tokensAnswer(TOKEN_TIMEOUT), System.nanoTime());
        if (isFirst && tokens.hasEverAnswered()) {
            Thread.ofVirtual().name("craton-first-duties").start(() -> {
                repeatUntilAvailable("look for the break-glass account", this::ensureBreakGlass);
                repeatUntilAvailable("renew the approved rights", services.approvals()::sweep);
            });
        }
        if (!timer.isShutdown()) {
            var _ = timer.schedule(() -> askTokens(timer), pause.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    boolean tokensAnswer() {
        return tokens.isAnswering();
    }

    /** The first node to get here creates the account for the whole cluster, if its configuration has a verifier. */
    private void ensureBreakGlass() {
        OperatorAdministration register =
                new OperatorAdministration(new AgreedOperators(agreed.state(AgreedOperators.KIND)), TimeOfDay.CLOCK);
        var account = configuration.admin().flatMap(admin -> admin.operators().breakGlass());
        if (account.filter(register::createBreakGlass).isPresent()) {
            LOG.info("created the break-glass account");
        }
    }

    private void repeatUntilAvailable(String duty, Runnable work) {
        for (boolean isFirst = true; !closed; isFirst = false) {
            try {
                work.run();
                return;
            } catch (OperatorState.OperatorStateUnavailableException e) {
                LOG.atLevel(isFirst ? Level.INFO : Level.DEBUG)
                        .log("cannot {} yet, will retry: {}", duty, e.getMessage());
                LockSupport.parkNanos(TOKEN_TIMEOUT.toNanos());
            }
        }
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

    HsmNode node() {
        return node;
    }

    AgreedStates agreed() {
        return agreed;
    }

    ServingServices services() {
        return services;
    }

    ApplicationListeners listeners() {
        return listeners;
    }

    /** Closes the listeners first, and the actor system last. */
    @Override
    public synchronized void close() {
        closed = true;
        running.close();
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
