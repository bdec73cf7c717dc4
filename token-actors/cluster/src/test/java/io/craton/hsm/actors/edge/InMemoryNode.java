package io.craton.hsm.actors.edge;

import static io.craton.hsm.actors.edge.TestApplication.done;

import io.craton.hsm.actors.HsmNode;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.actors.device.DeviceReport;
import io.craton.hsm.actors.device.Devices;
import io.craton.hsm.actors.downing.LeaseSetup;
import io.craton.hsm.actors.journal.MemoryLog;
import io.craton.hsm.actors.journal.SealingSetup;
import io.craton.hsm.actors.memory.NodeMemory;
import io.craton.hsm.actors.message.MinorityPolicy;
import io.craton.hsm.actors.system.NodeSystem;
import io.craton.hsm.actors.system.NodeSystemSettings;
import io.craton.hsm.actors.system.TestCluster;
import io.craton.hsm.actors.token.TokenBackupAccess;
import io.craton.hsm.actors.usage.KeyUseCollector;
import io.craton.hsm.actors.view.ApplicationView;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.Repository;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.TemporaryRights;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.rules.NothingToConvert;
import io.craton.hsm.core.mechanism.MechanismPolicy;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.token.TokenLimits;
import io.craton.hsm.crypto.BackendChoice;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.CryptoSettings;
import io.craton.hsm.crypto.custody.DeviceCustodian;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.crypto.seal.LoginSecrets;
import io.craton.hsm.crypto.seal.PinWrap;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.awaitility.Awaitility;

/**
 * The real service of a single node with two slots, on an in-memory journal, for the tests of other modules. Each JVM
 * starts one node, and {@link #blank} and {@link #withDemoToken} reset its tokens, so only one test can use it at a
 * time. Handles and stamps are not reset.
 *
 * <p>It differs from a default node in three ways: a token that is initialised through {@link #service} gets the {@link #LENIENT} policy, a PIN may be as short as four bytes, and PINs are {@linkplain CheapPinDerivation cheap to check}.
 */
public final class InMemoryNode {
    private static final int SLOTS = 2;
    private static final String NAME = "n1";
    private static final SlotId DEMO = new SlotId(0);
    private static final SlotId SECOND = new SlotId(1);
    private static final String SO_PIN = "87654321";
    private static final String USER_PIN = "1234";
    private static final int CRYPTO_THREADS = 4;
    private static final int MAX_APPLICATIONS = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** Allows every mechanism. */
    public static final TokenPolicy LENIENT =
            new TokenPolicy(KeyPolicy.COMPATIBLE, List.of(Exemption.SHA1_SIGNING, Exemption.WEAK_RSA));

    private static final Map<KeyPolicy, InMemoryNode> SHARED = new EnumMap<>(KeyPolicy.class);

    private final HsmNode node;
    private final HsmService service;
    private final AdminService admin;
    private final KeyUseCollector keyUses;
    private final Internals internals;
    private final TokenTraffic traffic;
    private final ApplicationId officer;
    private final TokenPolicy policyOfNewTokens;
    private final Map<DeviceBinding, DeviceCustodian> devices = new ConcurrentHashMap<>();
    private final Map<DeviceBinding, Set<String>> lostKeys = new ConcurrentHashMap<>();
    private long sequence;
    private volatile Duration clockOffset = Duration.ZERO;

    /** Whether no PIN has been set since the demo token was created. */
    private volatile boolean hasDemoPins;

    private InMemoryNode(MechanismPolicy policy, TokenPolicy policyOfNewTokens) {
        this.policyOfNewTokens = policyOfNewTokens;
        Path backends = Repository.BACKENDS;
        CryptoModule crypto =
                CryptoModule.open(new CryptoSettings(Optional.of(backends), false, BackendChoice.AUTO, policy));
        CheapPinDerivation.installIn(crypto);
        ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
        FakeConsensus consensus = new FakeConsensus(List.of(NAME));
        traffic = new TokenTraffic(consensus);
        NodeSystem system = NodeSystem.start(
                settings(),
                new MemoryLog.OnNode(consensus.log(), NAME),
                new SealingSetup(key),
                new LeaseSetup(),
                traffic);
        consensus.started(NAME, Adapter.toClassic(system.system()));
        node = HsmNode.start(
                system,
                consensus.viewOf(NAME),
                crypto,
                key,
                LoginSecrets.inMemory(),
                new NodeMemory(consensus.viewOf(NAME), Runtime.getRuntime().maxMemory(), 0),
                SLOTS,
                CRYPTO_THREADS,
                PinWrap.MIN_ITERATIONS,
                TokenLimits.MAX_PIN_TRIES_OF_OWNER,
                MinorityPolicy.REFUSE,
                () -> Instant.now().plus(clockOffset),
                _ -> true,
                new Devices() {
                    @Override
                    public Optional<DeviceCustodian> of(DeviceBinding device) {
                        return Optional.ofNullable(devices.get(device));
                    }

                    @Override
                    public Set<String> lostKeys(DeviceBinding device) {
                        return lostKeys.getOrDefault(device, Set.of());
                    }
                },
                new NothingToConvert(),
                false);
        service = new ForwardingHsm(node.service()) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                if (request instanceof HsmRequest.InitToken
                        || request instanceof HsmRequest.InitPin
                        || request instanceof HsmRequest.SetPin) {
                    hasDemoPins = false;
                }
                Outcome<R> outcome = next.ask(call, request);
                if (request instanceof HsmRequest.InitToken it && outcome.isDone()) {
                    setPolicy(it.slot(), policyOfNewTokens);
                }
                return outcome;
            }
        };
        keyUses = node.keyUses();
        internals = new Internals(node.wholeTokens(), crypto, key);
        admin = node.startAdmin(system, consensus.viewOf(NAME), new FakeFacts(NAME), Clock.systemUTC());
        consensus.lead(NAME);
        officer = service.admit(new Peer.Operator("test-setup")).application();
    }

    private static NodeSystemSettings settings() {
        try {
            Path folder = Files.createTempDirectory("craton-in-memory-node");
            folder.toFile().deleteOnExit();
            try (TestCluster network = new TestCluster(folder, 1)) {
                NodeSystemSettings usual = network.settings(NAME);
                try (Stream<Path> files = Files.list(folder)) {
                    files.forEach(file -> file.toFile().deleteOnExit());
                }
                return new NodeSystemSettings(
                        usual.clusterName(), NAME, usual.roster(), usual.tls(), USER_PIN.length());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static synchronized InMemoryNode shared(KeyPolicy keyPolicy) {
        return SHARED.computeIfAbsent(
                keyPolicy, it -> new InMemoryNode(MechanismPolicy.STANDARD, new TokenPolicy(it, LENIENT.exemptions())));
    }

    /** Starts another node, in approved mode, with both tokens uninitialised. It runs until the process ends. */
    public static InMemoryNode inApprovedMode() {
        return new InMemoryNode(MechanismPolicy.APPROVED_WITH_PREHASHED, LENIENT);
    }

    /** The same with signatures over supplied hashes, and with the key policy of a default token. */
    public static InMemoryNode inApprovedModeWithPrehashed() {
        return new InMemoryNode(
                MechanismPolicy.APPROVED_WITH_PREHASHED,
                new TokenPolicy(KeyPolicy.STRICT, List.of(Exemption.PREHASHED_SIGNING)));
    }

    /** Returns the node with all sessions closed and both tokens uninitialised. */
    public static InMemoryNode blank() {
        return blank(KeyPolicy.COMPATIBLE);
    }

    /** Like {@link #blank()}. Each key policy has its own node. */
    public static InMemoryNode blank(KeyPolicy keyPolicy) {
        InMemoryNode node = shared(keyPolicy);
        node.clockOffset(Duration.ZERO);
        node.erase(DEMO);
        node.erase(SECOND);
        return node;
    }

    /** Like {@link #blank}, but slot 0 holds an empty token labelled "demo". */
    public static InMemoryNode withDemoToken() {
        InMemoryNode node = shared(KeyPolicy.COMPATIBLE);
        node.clockOffset(Duration.ZERO);
        node.erase(SECOND);
        node.evictAll(DEMO);
        if (!node.isDemoTokenUnchanged()) {
            node.erase(DEMO);
            node.initialize(DEMO, "demo");
            node.hasDemoPins = true;
        }
        return node;
    }

    /** Most tests leave the token as it was, which saves initialising it again. */
    private boolean isDemoTokenUnchanged() {
        TokenDescription token = token(DEMO);
        return hasDemoPins
                && token.view().initialized()
                && token.view().policy().equals(policyOfNewTokens)
                && token.objects() == 0
                && !hasDeletedKeys()
                && token.userPinFailures() == 0
                && token.soPinFailures() == 0;
    }

    private void evictAll(SlotId slot) {
        for (ApplicationView user : done(admin.applications(slot, Optional.empty(), MAX_APPLICATIONS, deadline()))
                .entries()) {
            done(admin.evictApplication(slot, user.application(), call().request(), deadline()));
        }
    }

    private void erase(SlotId slot) {
        evictAll(slot);
        TokenDescription token = token(slot);
        if (token.view().initialized()) {
            done(admin.blankToken(slot, token.view().serial(), call().request(), deadline()));
        }
    }

    /** Initialises a blank token with the SO PIN "87654321" and the user PIN "1234". */
    public void initialize(SlotId slot, String label) {
        ask(new HsmRequest.InitToken(slot, pin(SO_PIN), label));
        SessionHandle session = ask(new HsmRequest.OpenSession(slot, true));
        ask(new HsmRequest.Login(session, Role.SECURITY_OFFICER, pin(SO_PIN)));
        ask(new HsmRequest.InitPin(session, pin(USER_PIN)));
        ask(new HsmRequest.CloseSession(session));
        done(admin.evictApplication(slot, officer, call().request(), deadline()));
    }

    /** Connects a device, or replaces the one with this name. Make its custodian with {@code internals().crypto()}. */
    public void attach(DeviceBinding device, DeviceCustodian custodian) {
        devices.put(device, custodian);
    }

    /** Like {@link #initialize(SlotId, String)}, for a token in an attached device. */
    public void initialize(SlotId slot, String label, DeviceBinding device) {
        hasDemoPins = false;
        try (NewToken token = new NewToken("", label, 0, pin(SO_PIN), pin(USER_PIN), false, Optional.of(device))) {
            done(admin.tokenManager().create(slot, token, call().request(), deadline()));
        }
        setPolicy(slot, policyOfNewTokens);
    }

    public void setPolicy(SlotId slot, TokenPolicy policy) {
        String serial = token(slot).view().serial();
        done(admin.tokenManager()
                .configure(
                        slot,
                        new TokenCommand.ConfigureToken(serial, TokenPolicy.Change.to(policy), call().request()),
                        deadline()));
    }

    /** As if the last survey had given this list. */
    public void reportLost(DeviceBinding device, Set<String> labels) {
        lostKeys.put(device, labels);
    }

    public Outcome<DeviceReport> surveyDevice(DeviceBinding device) {
        return node.surveyDevice(device).map(report -> {
            lostKeys.put(device, report.lost());
            return report;
        });
    }

    /** Lets the HSS and XMSS keys of the demo token sign, until the node is reset. */
    public void allowStatefulSigning() {
        done(service.ask(
                Call.withoutSession(Principal.NODE, deadline()),
                new KeyRequest.StatefulSigning(DEMO, Optional.of(true))));
    }

    /** Makes one login attempt on the demo token with a wrong user PIN. */
    public void failUserLogin() {
        SessionHandle session = ask(new HsmRequest.OpenSession(DEMO, true));
        TestApplication.assertRefused(
                service.ask(call(), new HsmRequest.Login(session, Role.USER, pin("wrong"))), Fault.PIN_INCORRECT);
        ask(new HsmRequest.CloseSession(session));
    }

    /** Moves the cluster time, until the node is reset. */
    public void clockOffset(Duration offset) {
        clockOffset = offset;
    }

    /** See {@link HsmNode#reserveNamesOf}. */
    public void reserveNamesOf(Supplier<Map<String, AccessPolicy>> policies) {
        node.reserveNamesOf(policies);
    }

    /** See {@link HsmNode#useApprovalsOf}. */
    public void useApprovalsOf(TemporaryRights rights) {
        node.useApprovalsOf(rights);
    }

    public HsmService service() {
        return service;
    }

    /** What token backups work with. */
    public record Internals(TokenBackupAccess tokens, CryptoModule crypto, ClusterKey key) {}

    public Internals internals() {
        return internals;
    }

    public KeyUseCollector keyUses() {
        return keyUses;
    }

    public AdminService admin() {
        return admin;
    }

    public TokenDescription token(SlotId slot) {
        return done(admin.token(slot, deadline()));
    }

    /**
     * Runs a request to the token in slot 0, and returns what it has cost the leader. No other request may be running.
     * If the token has sessions, this first waits for the lease that the node asks for a moment after the first one.
     */
    public TokenTraffic.Cost costOf(Runnable request) {
        boolean needsLease = token(DEMO).view().sessions() > 0;
        BooleanSupplier lacksLease = () -> needsLease && !service.hasSameToken(DEMO, Long.MAX_VALUE);
        Awaitility.await("a lease")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .pollInSameThread()
                .until(() -> !lacksLease.getAsBoolean() || token(DEMO).view().sessions() == 0);
        return traffic.of(this::drain, lacksLease, request);
    }

    /** The leader takes a change after all earlier changes, and a read after the earlier reads. */
    private void drain() {
        var _ = admin.evictApplication(DEMO, officer, call().request(), deadline());
        var _ = token(DEMO);
    }

    /** The number of open sessions on all tokens. */
    public int sessions() {
        return token(DEMO).view().sessions() + token(SECOND).view().sessions();
    }

    private <R> R ask(HsmRequest<R> request) {
        return done(service.ask(call(), request));
    }

    private synchronized Call call() {
        sequence++;
        return new Call(Principal.operator("test-setup"), officer, sequence, sequence, deadline(), 0);
    }

    private Secret pin(String text) {
        return service.secrets().take(text.getBytes(StandardCharsets.UTF_8));
    }

    private static long deadline() {
        return System.nanoTime() + TIMEOUT.toNanos();
    }

    private boolean hasDeletedKeys() {
        Call operator = Call.withoutSession(Principal.operator("test"), deadline());
        return !done(service.ask(
                        operator, new KeyRequest.ListDeleted(KeyScope.of(DEMO), Optional.empty(), FoundObjects.START)))
                .entries()
                .isEmpty();
    }
}
