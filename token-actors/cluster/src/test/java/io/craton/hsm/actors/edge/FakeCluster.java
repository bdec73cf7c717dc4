package io.craton.hsm.actors.edge;

import static org.awaitility.Awaitility.await;

import io.craton.hsm.actors.HsmNode;
import io.craton.hsm.actors.access.ApplicationTraffic;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.agreed.AgreedKind;
import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.actors.agreed.AgreedStates;
import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.actors.downing.LeaseSetup;
import io.craton.hsm.actors.journal.MemoryLog;
import io.craton.hsm.actors.journal.PersistedType;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.actors.journal.TokenJournal;
import io.craton.hsm.actors.memory.HeapExchange;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.shard.ShardMessage;
import io.craton.hsm.actors.shard.ToSlot;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.actors.token.TokenBackupAccess;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.rules.NothingToConvert;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.core.token.TokenState;
import io.craton.hsm.crypto.BackendChoice;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.custody.DeviceSetup;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.crypto.seal.PinWrap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Three nodes in this process over real transports, with a shared journal and a leader that the test chooses. Without a
 * majority {@code n3} keeps verifying and the others refuse. Started once per JVM; each test uses its own slot.
 */
public final class FakeCluster implements AutoCloseable {
    public static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int SLOTS = SlotId.MAX_SLOTS - 1;

    /** The only slot that the cluster does not have. */
    static final SlotId MISSING_SLOT = new SlotId(SLOTS);

    private static final Duration START = Duration.ofSeconds(60);
    private static final int CRYPTO_THREADS = 4;

    private static @Nullable FakeCluster shared;

    private final FakeConsensus consensus;
    private final MemoryLog log;
    private final Path folder;
    private final CryptoModule crypto;
    /** The module of n1: either the shared one or its own. */
    private final CryptoModule cryptoOfFirst;

    private final Map<String, NodeSystem> systems = new HashMap<>();
    private final Map<String, HsmNode> nodes = new HashMap<>();
    private final Map<String, Duration> clockOffsets = new ConcurrentHashMap<>();
    private final Map<String, AdminService> admins = new HashMap<>();
    private final Map<String, LoginSecrets> loginSecrets = new ConcurrentHashMap<>();
    private final Map<String, ClusterKey> keys = new HashMap<>();
    private final Map<String, AgreedStates> tallies = new HashMap<>();
    private final Map<String, NodeMemory> memories = new HashMap<>();
    private final long heapBytes;
    private final Map<DeviceBinding, DeviceCustodian> devices = new ConcurrentHashMap<>();
    private final AtomicInteger slots = new AtomicInteger();
    private @Nullable SlotId common;

    private FakeCluster(List<String> names, MechanismPolicy policy, boolean hasOwnModule) {
        this(names, policy, hasOwnModule, Runtime.getRuntime().maxMemory());
    }

    private FakeCluster(List<String> names, MechanismPolicy policy, boolean hasOwnModule, long heapBytes) {
        this.heapBytes = heapBytes;
        consensus = new FakeConsensus(names);
        log = consensus.log();
        crypto = module(MechanismPolicy.STANDARD);
        cryptoOfFirst = hasOwnModule ? module(policy) : crypto;
        try {
            folder = Files.createTempDirectory("craton-fake-cluster");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] key = new byte[ClusterKey.BYTES];
        new SecureRandom().nextBytes(key);
        try (TestCluster network = new TestCluster(folder, names.size())) {
            names.parallelStream().forEach(name -> start(network, name, key.clone()));
        }
        consensus.lead("n1");
        await().atMost(START)
                .until(() -> admins.values().stream()
                        .allMatch(admin -> admin.nodes().stream().allMatch(NodeAnswer.Described.class::isInstance)));
    }

    /** Another cluster, whose {@code n1} is in approved mode. Its {@code n2} makes keys outside that mode. */
    public static FakeCluster inApprovedMode() {
        return new FakeCluster(List.of("n1", "n2"), MechanismPolicy.APPROVED_WITH_PREHASHED, true);
    }

    /** Another cluster, of {@code n1} alone, whose slots are all empty. */
    static FakeCluster ofOneNode() {
        return new FakeCluster(List.of("n1"), MechanismPolicy.STANDARD, false);
    }

    /** Another cluster, whose slots are all empty. */
    static FakeCluster ofThreeNodes() {
        return new FakeCluster(NODES, MechanismPolicy.STANDARD, false);
    }

    /** Another cluster, whose n1 has a cryptographic module of its own: {@link #failModuleOfFirst}. */
    static FakeCluster whoseFirstCanFail() {
        return new FakeCluster(NODES, MechanismPolicy.STANDARD, true);
    }

    /** Another cluster, whose nodes divide a heap of this size. */
    static FakeCluster withHeap(long heapBytes) {
        return new FakeCluster(NODES, MechanismPolicy.STANDARD, false, heapBytes);
    }

    public NodeMemory memory(String node) {
        return Objects.requireNonNull(memories.get(node));
    }

    private static CryptoModule module(MechanismPolicy policy) {
        Path backends = Repository.BACKENDS;
        return CryptoModule.open(new CryptoSettings(Optional.of(backends), false, BackendChoice.AUTO, policy));
    }

    /** Puts the module of n1 into its error state. */
    void failModuleOfFirst() {
        if (cryptoOfFirst == crypto) {
            throw new IllegalStateException("all nodes share this module");
        }
        cryptoOfFirst.close();
    }

    private void start(TestCluster network, String name, byte[] key) {
        ClusterKey clusterKey = ClusterKey.of(key);
        NodeSystem system = NodeSystem.start(
                network.settings(name),
                new MemoryLog.OnNode(log, name),
                new SealingSetup(
                        clusterKey,
                        TALLY.stateType(),
                        TALLY.eventType(),
                        HeapExchange.KIND.stateType(),
                        HeapExchange.KIND.eventType()),
                new LeaseSetup());
        consensus.started(name, Adapter.toClassic(system.system()));
        NodeMemory memory = new NodeMemory(consensus.viewOf(name), heapBytes, 0);
        HsmNode node = HsmNode.start(
                system,
                consensus.viewOf(name),
                name.equals("n1") ? cryptoOfFirst : crypto,
                clusterKey,
                loginSecrets.computeIfAbsent(name, _ -> LoginSecrets.in(loginDirectory(name))),
                memory,
                SLOTS,
                CRYPTO_THREADS,
                PinWrap.MIN_ITERATIONS,
                TokenLimits.MAX_PIN_TRIES_OF_OWNER,
                name.equals("n3") ? MinorityPolicy.VERIFY_ONLY : MinorityPolicy.REFUSE,
                () -> Instant.now().plus(clockOffsets.getOrDefault(name, Duration.ZERO)),
                _ -> true,
                device -> Optional.ofNullable(devices.get(device)),
                new NothingToConvert(),
                false);
        AdminService admin = node.startAdmin(system, consensus.viewOf(name), new FakeFacts(name), Clock.systemUTC());
        synchronized (nodes) {
            admins.put(name, admin);
            memories.put(name, memory);
            keys.put(name, clusterKey);
            tallies.put(
                    name,
                    AgreedStates.start(
                            system, consensus.viewOf(name), List.of(TALLY, UNBOUND, SIZED, HeapExchange.KIND)));
            systems.put(name, system);
            nodes.put(name, node);
        }
    }

    /** A number that the cluster agrees on. */
    public record Tally(long sum) {}

    public record Added(long by) {}

    private static final AgreedKind<Tally, Added> TALLY = new AgreedKind<>(
            3,
            "tally",
            new Tally(0),
            (tally, added) -> new Tally(tally.sum() + added.by()),
            new PersistedType<>("test.tally", Tally.class, tally -> bytes(tally.sum()), it -> new Tally(number(it))),
            new PersistedType<>("test.added", Added.class, added -> bytes(added.by()), it -> new Added(number(it))));

    /** A kind whose events have no serialization binding, so that the journal rejects them. */
    public static final AgreedKind<Tally, Duration> UNBOUND = new AgreedKind<>(
            4,
            "unbound",
            new Tally(0),
            (tally, time) -> new Tally(tally.sum() + time.toSeconds()),
            TALLY.stateType(),
            new PersistedType<>(
                    "test.unbound", Duration.class, it -> bytes(it.toSeconds()), it -> Duration.ofSeconds(number(it))));

    /** A tally whose sum is the size of its encoded state in bytes. */
    public static final AgreedKind<Tally, Added> SIZED = new AgreedKind<>(
            5,
            "sized",
            new Tally(0),
            TALLY.evolve(),
            new PersistedType<>("test.sized", Tally.class, it -> new byte[(int) it.sum()], it -> new Tally(it.length)),
            TALLY.eventType());

    private static byte[] bytes(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static long number(byte[] bytes) {
        return ByteBuffer.wrap(bytes).getLong();
    }

    public AgreedState<Tally, Added> tally(String node) {
        return agreed(node, TALLY);
    }

    public <S, E> AgreedState<S, E> agreed(String node, AgreedKind<S, E> kind) {
        return Objects.requireNonNull(tallies.get(node)).state(kind);
    }

    public FakeConsensus consensus() {
        return consensus;
    }

    CryptoModule crypto() {
        return crypto;
    }

    MemoryLog log() {
        return log;
    }

    public HsmService service(String node) {
        HsmNode found = nodes.get(node);
        if (found == null) {
            throw new IllegalArgumentException("no node " + node);
        }
        return found.service();
    }

    /** Takes all permits of a node for quick work while {@code action} runs. */
    public void whileBusy(String node, Runnable action) {
        Call call = Call.withoutSession(
                Principal.NODE, System.nanoTime() + Duration.ofMinutes(1).toNanos());
        CryptoDispatcher dispatcher = Objects.requireNonNull(nodes.get(node)).dispatcher();
        Supplier<Outcome<Outcome.Unit>> work = () -> {
            action.run();
            return Outcome.OK;
        };
        for (int i = 0; i < CRYPTO_THREADS; i++) {
            Supplier<Outcome<Outcome.Unit>> inner = work;
            work = () -> dispatcher.onCallerThread(call, Pace.QUICK, inner);
        }
        TestApplication.done(work.get());
    }

    /** Commits the key uses so far. Otherwise a timer adds them to the tokens' journals at any moment. */
    public void reportKeyUses() {
        nodes.values()
                .forEach(node ->
                        node.keyUses().report().orTimeout(1, TimeUnit.MINUTES).join());
    }

    /** Connects a device to all nodes. */
    DeviceCustodian attach(DeviceSetup setup) {
        DeviceCustodian custodian = new DeviceCustodian(cryptoOfFirst, setup);
        custodian.refresh();
        devices.put(new DeviceBinding(setup.name(), setup.arrangement()), custodian);
        return custodian;
    }

    void detach(DeviceBinding device) {
        devices.remove(device);
    }

    DeviceReport survey(DeviceBinding device) {
        return TestApplication.done(Objects.requireNonNull(nodes.get("n1")).surveyDevice(device));
    }

    ApplicationTraffic traffic(String node) {
        return Objects.requireNonNull(nodes.get(node)).traffic();
    }

    Path loginDirectory(String node) {
        return folder.resolve("logins-" + node);
    }

    LoginSecrets loginSecrets(String node) {
        return Objects.requireNonNull(loginSecrets.get(node));
    }

    TokenBackupAccess wholeTokens(String node) {
        return Objects.requireNonNull(nodes.get(node)).wholeTokens();
    }

    void eraseUnneededLoginSecrets() {
        nodes.values().forEach(HsmNode::eraseLoginSecrets);
    }

    ResealingService sealing(String node) {
        return Objects.requireNonNull(nodes.get(node)).sealing();
    }

    /** Makes all nodes seal under a new cluster key, keeping the former one. A key ring has room for three calls, also in a shared cluster. */
    void replaceKey() throws IOException {
        byte[] next = new byte[ClusterKey.BYTES];
        new SecureRandom().nextBytes(next);
        ClusterKey.SealedKey sealed = keys.values().iterator().next().seal(next);
        for (ClusterKey key : keys.values()) {
            if (!key.add(sealed) || !key.activate(sealed.id())) {
                throw new IllegalStateException("the nodes of a test have different keys");
            }
        }
    }

    /** The journal is not sealed again, so no actor can recover after this. */
    void deleteFormerKeys() throws IOException {
        for (ClusterKey key : keys.values()) {
            var _ = key.keepOnly(List.of(key.active()));
        }
    }

    void setStatefulSigning(SlotId slot, boolean isOn) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        TestApplication.done(service("n1")
                .ask(
                        Call.withoutSession(Principal.NODE, deadline),
                        new KeyRequest.StatefulSigning(slot, Optional.of(isOn))));
    }

    /** Returns when the policy is in force on all nodes. */
    public void setPolicy(SlotId slot, TokenPolicy policy) {
        Call call = new TestApplication(this, "n1").call();
        String serial = TestApplication.done(admin("n1").token(slot, call.deadlineNanos()))
                .view()
                .serial();
        var command = new TokenCommand.ConfigureToken(serial, TokenPolicy.Change.to(policy), call.request());
        TestApplication.done(admin("n1").tokenManager().configure(slot, command, call.deadlineNanos()));
    }

    public AdminService admin(String node) {
        return Objects.requireNonNull(admins.get(node));
    }

    /** Sends a message to the token's leader, as any node could, and returns the reply. */
    public TokenReply ask(SlotId slot, Function<ActorRef<TokenReply>, TokenMessage> message) {
        ActorSystem<?> leader = system(consensus.leader()).system();
        ActorRef<ShardMessage> guardian = ActorRefResolver.get(leader)
                .resolveActorRef(leader.address() + "/user/shard-"
                        + consensus.viewOf(consensus.leader()).groupOf(slot));
        return AskPattern.<ShardMessage, TokenReply>ask(
                        guardian,
                        replyTo -> new ToSlot(slot.value(), message.apply(replyTo)),
                        START,
                        leader.scheduler())
                .toCompletableFuture()
                .join();
    }

    /** Sets the time of day of these nodes ahead or back, and lets all nodes compare their clocks. */
    public void clockOffset(Duration offset, List<String> names) {
        names.forEach(name -> clockOffsets.put(name, offset));
        nodes.values().forEach(node -> node.time().compare().join());
    }

    /** Sets the time of all nodes. A node keeps its time if the others answer late, so this repeats the comparison. */
    public void moveAllClocks(Duration offset) {
        await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO).until(() -> {
            clockOffset(offset, NODES);
            return NODES.stream()
                    .allMatch(node -> Duration.between(
                                            Instant.now().plus(offset),
                                            admin(node).time().instant())
                                    .abs()
                                    .toMinutes()
                            == 0);
        });
    }

    /** A slot that no other test uses. */
    public SlotId freshSlot() {
        return new SlotId(slots.getAndIncrement());
    }

    /** A slot with a token that is initialised as {@link TestApplication} does; for tests that leave its PINs alone. */
    public synchronized SlotId commonSlot() {
        if (common == null) {
            common = freshSlot();
            TestApplication.initialize(this, common);
        }
        return common;
    }

    /** Moves leadership away from {@code node} and tells all nodes. */
    public void leadElsewhereThan(String node) {
        NODES.stream()
                .filter(name -> !name.equals(node) && !consensus.leads(name))
                .findFirst()
                .ifPresent(consensus::lead);
    }

    /** No message reaches {@code node} or leaves it. */
    public void cut(String node) {
        consensus.cut(node);
        Partition.cut(system(node), NODES);
    }

    /** Drops messages to and from {@code node} without telling any node. */
    public void loseMessagesOf(String node) {
        Partition.cut(system(node), NODES);
    }

    public void heal(String node) {
        Partition.heal(system(node), NODES);
        consensus.heal(node);
    }

    NodeSystem system(String node) {
        return Objects.requireNonNull(systems.get(node));
    }

    @Override
    public void close() {
        tallies.values().forEach(AgreedStates::close);
        nodes.values().forEach(HsmNode::close);
        systems.values().parallelStream().forEach(NodeSystem::close);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized FakeCluster shared() {
        if (shared == null) {
            FakeCluster started = new FakeCluster(NODES, MechanismPolicy.STANDARD, false);
            Runtime.getRuntime().addShutdownHook(new Thread(started::close));
            shared = started;
        }
        return shared;
    }

    /**
     * Gives test classes the JVM's shared cluster. JUnit's own store lasts for only one run, which may be one class.
     */
    public static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == FakeCluster.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return shared();
        }
    }

    ClusterKey clusterKey(String node) {
        return Objects.requireNonNull(keys.get(node));
    }

    /** The token in the replica of a node. Pins of the in-memory journal need no closing. */
    TokenState inReplica(String node, SlotId slot) {
        return TokenJournal.pin(consensus.viewOf(node), clusterKey(node), slot).state();
    }
}
