package io.craton.hsm.actors.edge;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.actors.edge.object.KeyCommandSender;
import io.craton.hsm.actors.edge.object.KeyEncapsulation;
import io.craton.hsm.actors.edge.object.KeyMaterialFactory;
import io.craton.hsm.actors.edge.object.KeyPairFactory;
import io.craton.hsm.actors.edge.object.KeyRequestHandler;
import io.craton.hsm.actors.edge.object.KeyTransport;
import io.craton.hsm.actors.edge.object.ObjectFactory;
import io.craton.hsm.actors.edge.object.ObjectFinder;
import io.craton.hsm.actors.edge.object.ObjectPlacement;
import io.craton.hsm.actors.edge.object.ObjectService;
import io.craton.hsm.actors.edge.object.SuccessorFactory;
import io.craton.hsm.actors.edge.object.TlsKeyDerivation;
import io.craton.hsm.actors.edge.object.UnwrappedKeys;
import io.craton.hsm.actors.edge.operation.DataPlane;
import io.craton.hsm.actors.edge.operation.EncryptionBudget;
import io.craton.hsm.actors.edge.operation.KeyLoans;
import io.craton.hsm.actors.edge.operation.MultiPartOperations;
import io.craton.hsm.actors.edge.operation.OperationMeter;
import io.craton.hsm.actors.edge.operation.UsageBudget;
import io.craton.hsm.actors.edge.operation.UseApprovals;
import io.craton.hsm.actors.edge.session.BuiltInObjects;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.EdgeToken;
import io.craton.hsm.actors.edge.session.KeyStateGate;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.PolicyGate;
import io.craton.hsm.actors.edge.session.ReceiptKeys;
import io.craton.hsm.actors.edge.session.ReplicaObjects;
import io.craton.hsm.actors.edge.session.Residencies;
import io.craton.hsm.actors.edge.session.SessionParking;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.actors.edge.session.TokenSearch;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.actors.protocol.EdgeMessage;
import io.craton.hsm.actors.seal.NewPinSealer;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.actors.usage.CountingHsm;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.view.OperationUse;
import io.craton.hsm.actors.view.SessionIndicator;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.TemporaryRights;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.Purpose;
import io.craton.hsm.crypto.seal.Sealer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires up a node's edge, the part that serves applications: its leases, its sessions, and the service behind the
 * gateway. Thread-safe.
 */
public final class Edge implements AutoCloseable {
    /** The edge actor's name, the same on every node so that leaders can find it. */
    public static final String ACTOR_NAME = "edge";

    private static final int INCARNATION_BYTES = 8;

    /** How often to drop replica objects that were read during an outage that has ended. */
    private static final Duration SWEEP = Duration.ofSeconds(1);

    /** How long a stopping node waits for all leaders together. Without a majority, it does not wait. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Edge.class);

    private final TokenClient client;
    private final Residencies residencies;
    private final LeaseKeeper leases;
    private final UsageBudget limits;
    private final ReplicaObjects replica;
    private final Cancellable sweeper;
    private final SessionService sessions;
    private final SessionParking parking;
    private final HsmService service;
    private final OperationMeter meter;
    private final KeyUseCollector keyUses;
    private final ResealingService sealing;

    private Edge(
            TokenClient client,
            Residencies residencies,
            LeaseKeeper leases,
            UsageBudget limits,
            ReplicaObjects replica,
            Cancellable sweeper,
            SessionService sessions,
            SessionParking parking,
            HsmService service,
            OperationMeter meter,
            KeyUseCollector keyUses,
            ResealingService sealing) {
        this.client = client;
        this.residencies = residencies;
        this.leases = leases;
        this.limits = limits;
        this.replica = replica;
        this.sweeper = sweeper;
        this.sessions = sessions;
        this.parking = parking;
        this.service = service;
        this.meter = meter;
        this.keyUses = keyUses;
        this.sealing = sealing;
    }

    /** Starts the edge actor of this node. */
    public static Edge start(
            NodeSystem system,
            Consensus consensus,
            TokenClient client,
            CryptoModule crypto,
            KeyCustodian custodian,
            Devices devices,
            ClusterKey clusterKey,
            CryptoDispatcher dispatcher,
            NodeMemory memory,
            int slots,
            MinorityPolicy minority,
            ClusterTime time,
            Supplier<Map<String, AccessPolicy>> applications,
            Supplier<Optional<TemporaryRights>> temporaryRights,
            BooleanSupplier isOperational) {
        Sealer transit = clusterKey.sealer(Purpose.LEASE);
        Sealer kept = clusterKey.sealer(Purpose.OBJECT);
        String incarnation = consensus.self() + "/" + randomName(crypto);
        List<EdgeToken> tokens = IntStream.range(0, slots)
                .mapToObj(slot -> new EdgeToken(new SlotId(slot), transit, memory))
                .toList();
        Residencies residencies =
                new Residencies(client, tokens, kept, new ReceiptKeys(crypto, kept), consensus.self(), incarnation);
        SessionRegistry registry = new SessionRegistry(consensus, client, tokens, residencies);
        LeaseKeeper leases = new LeaseKeeper(client, residencies, tokens, consensus.self(), incarnation);
        UsageBudget limits = new UsageBudget(client, incarnation, timer(system));
        ActorRef<EdgeMessage> actor =
                system.spawn(ACTOR_NAME, EdgeActor.create(new EdgeWiring(consensus, registry, leases, limits)));
        residencies.hostOn(actor);

        SessionService sessions = new SessionService(
                client,
                registry,
                transit,
                slots,
                new PolicyGate(client, registry, custodian.isInApprovedMode(), consensus.self(), incarnation),
                system.settings().minPinBytes());
        SessionParking parking = new SessionParking(client, residencies);
        ReplicaObjects replica = new ReplicaObjects(consensus, minority, clusterKey);
        Cancellable sweeper = Adapter.toClassic(system.system())
                .scheduler()
                .scheduleWithFixedDelay(
                        SWEEP, SWEEP, replica::dropStale, system.system().executionContext());
        BuiltInObjects builtIn = new BuiltInObjects(custodian.mechanisms(), custodian.isInApprovedMode(), transit);
        ObjectResolver access = new ObjectResolver(
                client,
                registry,
                sessions,
                replica,
                builtIn,
                custodian.isInApprovedMode(),
                new TokenSearch(client, consensus.self()),
                new KeyStateGate(client, tokens, time, consensus.self()),
                applications,
                consensus.self());
        Custodians custodians = new Custodians(registry, custodian, dispatcher, devices);
        KeyMaterialFactory maker = new KeyMaterialFactory(client, registry, custodians);
        OperationMeter meter = new OperationMeter();
        KeyLoans loans = new KeyLoans(client, sessions, access, crypto, custodians, transit);
        UseApprovals approvals = new UseApprovals(access, client, temporaryRights, applications);
        DataPlane data = new DataPlane(
                registry,
                access,
                crypto,
                custodians,
                dispatcher,
                meter,
                loans,
                new EncryptionBudget(client),
                limits,
                approvals);
        ObjectPlacement placement = new ObjectPlacement(
                registry, sessions, new KeyCommandSender(client, sessions), crypto, transit, kept, time);
        ObjectFactory factory =
                new ObjectFactory(registry, sessions, access, crypto, custodians, custodian, maker, placement);
        KeyTransport transport = new KeyTransport(access, data, factory, custodians);
        HsmService service = new EdgeService(
                crypto,
                dispatcher,
                custodians,
                replica,
                maker,
                clusterKey,
                registry,
                sessions,
                parking,
                new ObjectService(registry, sessions, access, custodians, limits),
                new ObjectFinder(access.grants(), registry, sessions, replica, builtIn, custodians),
                factory,
                new KeyPairFactory(factory, access, maker, placement),
                data,
                new MultiPartOperations(data, registry, access, crypto, custodians, loans, limits, approvals),
                transport,
                new TlsKeyDerivation(access, data, factory, transport, custodians),
                new KeyEncapsulation(access, data, factory),
                loans,
                approvals,
                new KeyRequestHandler(
                        client,
                        registry,
                        sessions,
                        factory,
                        placement,
                        new SuccessorFactory(factory, placement, custodians, maker, transit),
                        new UnwrappedKeys(transport, factory, custodians)),
                memory.requests(),
                slots,
                isOperational);
        KeyUseCollector keyUses = new KeyUseCollector(incarnation, client::report, timer(system), time);
        return new Edge(
                client,
                residencies,
                leases,
                limits,
                replica,
                sweeper,
                sessions,
                parking,
                new CountingHsm(service, keyUses),
                meter,
                keyUses,
                new ResealingService(consensus, client, registry, clusterKey));
    }

    private static BiConsumer<Duration, Runnable> timer(NodeSystem system) {
        return (delay, task) -> {
            try {
                var _ = system.system()
                        .scheduler()
                        .scheduleOnce(delay, task, system.system().executionContext());
            } catch (IllegalStateException e) {
                // The actor system has ended, so there is no token to report to.
            }
        };
    }

    private static String randomName(CryptoModule crypto) {
        byte[] name = new byte[INCARNATION_BYTES];
        crypto.random(name);
        return HexFormat.of().formatHex(name);
    }

    public TokenClient tokens() {
        return client;
    }

    public HsmService service() {
        return service;
    }

    /** Adds the service indicator to a service in front of this edge. Standard mode has no approved services. */
    public HsmService indicating(HsmService front, KeyCustodian custodian) {
        return custodian.isInApprovedMode() ? new IndicatingHsm(front, custodian, residencies) : front;
    }

    /** Empty unless the session has used a service on this node, in approved mode. */
    public Optional<SessionIndicator> indicator(SessionHandle session) {
        return Optional.ofNullable(residencies.session(session)).flatMap(EdgeSession::indicator);
    }

    /** The service that reseals tokens and sessions after the cluster key changes. */
    public ResealingService sealing() {
        return sealing;
    }

    /** Usage statistics of this node's sessions, by mechanism and operation. */
    public List<OperationUse> operations() {
        return meter.counts();
    }

    /** The counts of key uses on this node. */
    public KeyUseCollector keyUses() {
        return keyUses;
    }

    /** Whether every token answers this node within {@code timeout}. Blocks. */
    public boolean tokensAnswer(Duration timeout) {
        return sessions.views(System.nanoTime() + timeout.toNanos()).isDone();
    }

    /** Commits the changes of sessions, wipes all keys and releases all leases. */
    @Override
    public void close() {
        parking.close();
        sweeper.cancel();
        replica.close();
        try {
            client.awaitWithAnyMajority(
                    CompletableFuture.allOf(
                            residencies.commitAll(), leases.release(), limits.release(), keyUses.report()),
                    System.nanoTime() + CLOSE_TIMEOUT.toNanos());
        } catch (TimeoutException | ExecutionException e) {
            LOG.info("could not hand all sessions, leases and counts to the leaders before stopping: {}", e.toString());
        }
        residencies.close();
        keyUses.close();
    }

    public NewPinSealer newPins() {
        return sessions.newPins();
    }

    /** The name of this run of the node. */
    public String incarnation() {
        return residencies.incarnation();
    }
}
