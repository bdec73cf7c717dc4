package io.craton.hsm.actors;

import io.craton.hsm.actors.access.ApplicationTraffic;
import io.craton.hsm.actors.access.GuardedHsm;
import io.craton.hsm.actors.admin.ClusterAdmin;
import io.craton.hsm.actors.admin.NodeFacts;
import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.actors.edge.Edge;
import io.craton.hsm.actors.edge.ResealingService;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.shard.RouterLimits;
import io.craton.hsm.actors.shard.Shards;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.time.ClusterClock;
import io.craton.hsm.actors.time.RunHistory;
import io.craton.hsm.actors.token.DeviceSurvey;
import io.craton.hsm.actors.token.EndedSessions;
import io.craton.hsm.actors.token.LoginSecretService;
import io.craton.hsm.actors.token.TokenBackupAccess;
import io.craton.hsm.actors.token.TokenBehavior;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.actors.token.TokenDirectory;
import io.craton.hsm.actors.token.TokenEnvironment;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.TemporaryRights;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.feature.Feature;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.rules.TokenConversion;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.SoftwareCustodian;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Wires up one node's actors: the guardians of the token groups, the edge, and the {@link HsmService}. Thread-safe. */
public final class HsmNode implements AutoCloseable {
    private final Shards<TokenMessage> shards;
    private final CryptoDispatcher dispatcher;
    private final EndedSessions endedSessions;
    private final LoginSecretService loginSecrets;
    private final Edge edge;
    private final TokenBackupAccess wholeTokens;
    private final KeyCustodian custodian;
    private final Devices devices;
    private final ClusterClock time;
    private final HsmService service;
    private final ApplicationTraffic traffic;
    private final AtomicReference<Supplier<Map<String, AccessPolicy>>> applications;
    private final AtomicReference<@Nullable TemporaryRights> temporaryRights;

    private HsmNode(
            Consensus consensus,
            Shards<TokenMessage> shards,
            CryptoDispatcher dispatcher,
            EndedSessions endedSessions,
            LoginSecretService loginSecrets,
            Edge edge,
            ClusterKey clusterKey,
            KeyCustodian custodian,
            Devices devices,
            ClusterClock time,
            AtomicReference<Supplier<Map<String, AccessPolicy>>> applications,
            AtomicReference<@Nullable TemporaryRights> temporaryRights,
            GuardedHsm service) {
        this.applications = applications;
        this.temporaryRights = temporaryRights;
        this.shards = shards;
        this.dispatcher = dispatcher;
        this.endedSessions = endedSessions;
        this.loginSecrets = loginSecrets;
        this.edge = edge;
        this.wholeTokens = new TokenBackupAccess(edge.tokens(), consensus, clusterKey, loginSecrets);
        this.custodian = custodian;
        this.devices = devices;
        this.time = time;
        this.service = edge.indicating(service, custodian);
        this.traffic = service.traffic();
    }

    /**
     * Starts the actors on a running system. The caller still owns the arguments and closes them after the node.
     *
     * @param secrets closed with the node
     * @param slots the same on every node, 1 to {@link SlotId#MAX_SLOTS}
     * @param pinIterations PBKDF2 iterations for newly set PINs
     * @param minority what applications may do while this node has no majority
     * @param clock this node's time of day
     * @param mayUse see {@link TokenEnvironment#mayUse}; must not block
     */
    public static HsmNode start(
            NodeSystem system,
            Consensus consensus,
            CryptoModule crypto,
            ClusterKey clusterKey,
            LoginSecrets secrets,
            NodeMemory memory,
            int slots,
            int cryptoThreads,
            int pinIterations,
            int maxFailedLogins,
            MinorityPolicy minority,
            InstantSource clock,
            Predicate<Feature> mayUse,
            Devices devices,
            TokenConversion conversion,
            boolean erasesAtOnce) {
        ClusterClock time = ClusterClock.start(system, consensus, clock);
        CryptoDispatcher dispatcher = CryptoDispatcher.of(cryptoThreads);
        BooleanSupplier isOperational =
                () -> crypto.state().isOperational() && !dispatcher.isClosed() && !system.isEnding();
        EndedSessions endedSessions = new EndedSessions(consensus);
        LoginSecretService loginSecrets = new LoginSecretService(system, consensus, clusterKey, secrets);
        TokenDirectory directory = new TokenDirectory(consensus, slots);
        RunHistory runs = new RunHistory();
        TokenEnvironment environment = new TokenEnvironment(
                consensus,
                crypto,
                clusterKey,
                dispatcher,
                endedSessions,
                loginSecrets,
                memory,
                directory,
                devices,
                system.settings()::names,
                system.actorsNamed(Edge.ACTOR_NAME),
                pinIterations,
                maxFailedLogins,
                time,
                runs,
                mayUse,
                isOperational,
                conversion,
                erasesAtOnce);
        Shards<TokenMessage> shards = Shards.start(
                system,
                consensus,
                IntStream.rangeClosed(1, consensus.tokenGroups()).boxed().collect(Collectors.toUnmodifiableSet()),
                TokenMessage.class,
                new TokenBehavior(environment),
                RouterLimits.DEFAULT);
        TokenClient tokens = new TokenClient(consensus, shards.router(), directory);
        loginSecrets.start(tokens);
        KeyCustodian custodian = new SoftwareCustodian(crypto);
        AtomicReference<Supplier<Map<String, AccessPolicy>>> applications = new AtomicReference<>(Map::of);
        AtomicReference<@Nullable TemporaryRights> temporaryRights = new AtomicReference<>();
        Edge edge = Edge.start(
                system,
                consensus,
                tokens,
                crypto,
                custodian,
                devices,
                clusterKey,
                dispatcher,
                memory,
                slots,
                minority,
                time,
                () -> Objects.requireNonNull(applications.get()).get(),
                () -> Optional.ofNullable(temporaryRights.get()),
                isOperational);
        runs.start(system, edge.incarnation());
        return new HsmNode(
                consensus,
                shards,
                dispatcher,
                endedSessions,
                loginSecrets,
                edge,
                clusterKey,
                custodian,
                devices,
                time,
                applications,
                temporaryRights,
                new GuardedHsm(edge.service(), system));
    }

    /** Starts cluster administration on this node. The caller closes it before the node. */
    public ClusterAdmin startAdmin(NodeSystem system, Consensus consensus, NodeFacts facts, Clock clock) {
        return ClusterAdmin.start(
                system, edge.tokens(), edge.service().slots(), edge.newPins(), facts, edge::indicator, clock, time);
    }

    /**
     * Reserves the labels and IDs that grants name. The registry of applications starts after this node, and must be
     * passed here before any application is served.
     *
     * @param policies the present ones, by the name of the application; must not block
     */
    public void reserveNamesOf(Supplier<Map<String, AccessPolicy>> policies) {
        applications.set(policies);
    }

    /** The approvals also start after this node. Until they are passed here, no key is used on approval. */
    public void useApprovalsOf(TemporaryRights rights) {
        temporaryRights.set(rights);
    }

    public ClusterClock time() {
        return time;
    }

    /** Reads and writes whole tokens, for their backups. */
    public TokenBackupAccess wholeTokens() {
        return wholeTokens;
    }

    /** Refills a device, and compares it with the ledgers of its tokens. Blocks for up to a minute. */
    public Outcome<DeviceReport> surveyDevice(DeviceBinding device) {
        return devices.of(device)
                .map(it -> DeviceSurvey.run(edge.tokens(), device, it))
                .orElse(Outcome.refused(Fault.DEVICE_ERROR));
    }

    /** The custodian of software tokens. */
    public KeyCustodian custodian() {
        return custodian;
    }

    /** Erases the login secrets that no token needs, without waiting for the next interval. Blocks. */
    public void eraseLoginSecrets() {
        loginSecrets.eraseUnneeded(edge.tokens());
    }

    public HsmService service() {
        return service;
    }

    /** The calls and rejections of each application on this node. */
    public ApplicationTraffic traffic() {
        return traffic;
    }

    /** The service that reseals tokens and sessions after the cluster key changes. */
    public ResealingService sealing() {
        return edge.sealing();
    }

    /** Usage statistics of this node's sessions, by mechanism and operation. */
    public List<OperationUse> operations() {
        return edge.operations();
    }

    /** The counts of key uses on this node. */
    public KeyUseCollector keyUses() {
        return edge.keyUses();
    }

    /** The cryptographic work that is running or waiting on this node. */
    public CryptoDispatcher dispatcher() {
        return dispatcher;
    }

    /** Whether every token answers this node within {@code timeout}. Blocks. */
    public boolean tokensAnswer(Duration timeout) {
        return edge.tokensAnswer(timeout);
    }

    /** Stops serving: pending requests fail, keys are wiped. The actors end with the system. */
    @Override
    public void close() {
        time.close();
        edge.close();
        shards.close();
        endedSessions.close();
        loginSecrets.close();
        dispatcher.close();
    }
}
