package io.craton.hsm.kms;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.TokenManager;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.actors.edge.TokenTraffic;
import io.craton.hsm.audit.AuditTrail;
import io.craton.hsm.audit.AuditedHsm;
import io.craton.hsm.audit.KeyUseAuditMode;
import io.craton.hsm.audit.RecordNames;
import io.craton.hsm.audit.Recorder;
import io.craton.hsm.auth.application.ApplicationAuthenticator;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Authenticated;
import io.craton.hsm.auth.application.ApplicationAuthenticator.Proof;
import io.craton.hsm.auth.application.ApplicationAuthenticator.SignInToken;
import io.craton.hsm.auth.application.SigningKey;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.application.ClientProfile;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.ForwardingHsm;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.IndicatorMark;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.memory.MemoryBudget;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.time.ClusterTime;
import io.craton.hsm.keys.KeyService;
import io.craton.hsm.keys.lifecycle.KeyGrants;
import io.craton.hsm.keys.token.KeyCaller;
import io.craton.hsm.kms.protocols.Protocols;
import io.craton.hsm.listener.ListenerSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/** The adapters of this module on a node in memory, with the unattended token "demo" in slot 0. Credentials are entries of a map. */
public class KmsFixture {
    public static final String TOKEN = "demo";

    /** The bearer token of the application "owner", which has all rights on {@link #TOKEN}. */
    public static final String OWNER = "owner-token";

    /** The secret of every {@linkplain #accessKeyId access key}. */
    public static final String SECRET_ACCESS_KEY = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGH";

    public static final KmsNode NODE = new KmsNode("test", "n1", "1.0.0", () -> true);

    private static final ScopedValue<Consumer<String>> REQUESTS = ScopedValue.newInstance();

    private static final AuditTrail NO_LOG = new AuditTrail() {
        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public boolean write(AuditEntry entry) {
            return true;
        }

        @Override
        public boolean writeSoon(AuditEntry entry) {
            return true;
        }
    };

    private final @Nullable InMemoryNode node;
    private final HsmService service;
    private final Optional<DeviceBinding> device;
    private final Map<String, Authenticated> applications = new ConcurrentHashMap<>();
    private final HsmService hsm;
    private final KmsAccess access;
    private final List<KmsAdapter> adapters;

    /** With the key policy of a default node. */
    public KmsFixture() {
        this(InMemoryNode.blank(KeyPolicy.STRICT));
    }

    public KmsFixture(InMemoryNode node) {
        this(node, Optional.empty());
    }

    /** @param device attached to the node; it keeps the keys of all tokens */
    public KmsFixture(InMemoryNode node, Optional<DeviceBinding> device) {
        this(node, device, NO_LOG);
    }

    /** @param trail gets the audit records of the adapters' requests */
    @SuppressWarnings("this-escape") // A subclass uses the other constructor.
    public KmsFixture(InMemoryNode node, Optional<DeviceBinding> device, AuditTrail trail) {
        this(node, node.service(), node.admin().time(), device, trail);
        node.reserveNamesOf(this::policies);
        addUnattendedToken(0, TOKEN);
        addOwner();
    }

    /** For a real node in this process. The subclass creates tokens, registers applications and sends the requests. */
    protected KmsFixture(HsmService service, ClusterTime time) {
        this(null, service, time, Optional.empty(), NO_LOG);
    }

    private KmsFixture(
            @Nullable InMemoryNode node,
            HsmService service,
            ClusterTime time,
            Optional<DeviceBinding> device,
            AuditTrail trail) {
        this.device = device;
        this.node = node;
        this.service = service;
        Recorder recorder =
                new Recorder(trail, Clock.systemUTC(), KeyUseAuditMode.BATCHED, new RecordNames(_ -> TOKEN, true));
        this.hsm = new ForwardingHsm(new AuditedHsm(service, recorder)) {
            @Override
            public <R> Outcome<R> ask(Call call, HsmRequest<R> request) {
                if (REQUESTS.isBound()) {
                    REQUESTS.get().accept(request.getClass().getSimpleName());
                }
                return next.ask(call, request);
            }

            @Override
            public <R> Outcome<R> computeSlowly(Call call, Supplier<R> computation) {
                if (REQUESTS.isBound()) {
                    REQUESTS.get().accept("computeSlowly");
                }
                return next.computeSlowly(call, computation);
            }
        };
        this.access = new KmsAccess(new Credentials(), hsm, time, new KeyGrants(this::policies), recorder);
        this.adapters =
                new CopyOnWriteArrayList<>(Protocols.of(EnumSet.allOf(ApplicationInterface.class), access, NODE));
    }

    /** The user PIN of all tokens. */
    protected Secret pin() {
        return service.secrets().take("1234".getBytes(StandardCharsets.UTF_8));
    }

    protected final void addOwner() {
        application(
                "owner",
                "slot=0 keys=all allow=use,export,create,destroy,lifecycle",
                "slot=0 owner=* allow=use,export,create,destroy,lifecycle");
    }

    public void addUnattendedToken(int slotNumber, String label) {
        InMemoryNode node = node();
        SlotId slot = new SlotId(slotNumber);
        device.ifPresentOrElse(it -> node.initialize(slot, label, it), () -> node.initialize(slot, label));
        RequestId request =
                new RequestId(node.service().admit(new Peer.Operator("anne")).application(), 1);
        try (Secret pin = pin()) {
            var proof = new TokenManager.UserPinProof(
                    request, node.token(slot).view().serial(), pin);
            Refusal.valueOf(node.admin().tokenManager().setUnattended(slot, proof, true, deadline()));
        }
    }

    /** Registers or changes an application, and returns its bearer token. A certificate with its name also works. */
    public String application(String name, String... grants) {
        return application(name, ClientProfile.NONE, grants);
    }

    public String application(String name, ClientProfile profile, String... grants) {
        AccessPolicy policy =
                new AccessPolicy(Stream.of(grants).map(Grant::parse).toList(), Rates.UNLIMITED);
        applications.put(
                name + "-token",
                new Authenticated(new Peer.Named(name, "test"), policy, null, profile, "token:" + name, "", false));
        applications.put(accessKeyId(name), applications.get(name + "-token"));
        return name + "-token";
    }

    private Map<String, AccessPolicy> policies() {
        return applications.values().stream()
                .collect(Collectors.toMap(it -> it.peer().name(), Authenticated::policy, (one, _) -> one));
    }

    public void removeApplication(String name) {
        applications.remove(name + "-token");
        applications.remove(accessKeyId(name));
    }

    /** The ID of the access key that each {@linkplain #application application} has. */
    public static String accessKeyId(String application) {
        String letters = application.toUpperCase(Locale.ROOT).replaceAll("[^A-Z2-7]", "7");
        return (letters + "2".repeat(24)).substring(0, 24);
    }

    /** The signature with {@link #SECRET_ACCESS_KEY}. */
    public static String signature(String scope, String stringToSign) {
        return new SigningKey(SECRET_ACCESS_KEY.getBytes(StandardCharsets.UTF_8), scope).sign(stringToSign);
    }

    /** The types of the requests that the adapters send to tokens during the work. */
    public List<String> requestsOf(Runnable work) {
        List<String> types = new ArrayList<>();
        beforeEachRequest(types::add, work);
        return types;
    }

    /** Passes on the type of each request of the work, just before it is sent. */
    public void beforeEachRequest(Consumer<String> observer, Runnable work) {
        ScopedValue.where(REQUESTS, observer).run(work);
    }

    /** Repeats the work until it sends just these requests. Nothing is cached while the node has no lease. */
    public void assertRequestsOnceCached(Runnable work, String... types) {
        repeatUntilPassed(() -> assertThat(requestsOf(work)).containsExactly(types));
    }

    private static void repeatUntilPassed(Runnable assertion) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .untilAsserted(assertion::run);
    }

    /**
     * What a request costs an application that is at work. A new session and its token are checked once more when the
     * node gets its first lease.
     *
     * @param read any request of that application that changes nothing
     */
    public TokenTraffic.Cost costAfter(Runnable read, Runnable request) {
        repeatUntilPassed(() -> assertThat(requestsOf(read)).doesNotContain("ListTokens", "GetSession", "GetToken"));
        return node().costOf(request);
    }

    public InMemoryNode node() {
        return requireNonNull(node);
    }

    /** The audited service. */
    public HsmService hsm() {
        return hsm;
    }

    public KmsAccess access() {
        return access;
    }

    /** Adds an adapter of another module in front of the others, unless its interface is served already. */
    public synchronized KmsFixture with(BiFunction<KmsAccess, KmsNode, KmsAdapter> protocol) {
        KmsAdapter added = protocol.apply(access, NODE);
        if (adapters.stream().noneMatch(it -> it.served() == added.served())) {
            adapters.addFirst(added);
        }
        return this;
    }

    public List<KmsAdapter> adapters() {
        return adapters;
    }

    /** A listener that waits only two seconds for a slow client. */
    public KmsListener listenImpatiently(ListenerSettings settings, MemoryBudget memory) throws IOException {
        return KmsListener.start(
                settings, NODE, access, adapters, new KmsExchange.Limits(memory, Duration.ofSeconds(2)));
    }

    /** The owner's view of {@link #TOKEN}. */
    public KeyService keys() {
        return keys(OWNER);
    }

    /** The view of the application with this bearer token. */
    public KeyService keys(String credential) {
        return access.keys(
                request("GET", "/", Map.of(), new byte[0]), requireNonNull(applications.get(credential)), TOKEN);
    }

    /** An operator's view of {@link #TOKEN} without a session, which is enough to change states. */
    public KeyService operatorKeys() {
        Peer.Operator anne = new Peer.Operator("anne");
        return new KeyService(service, access.time(), new KeyGrants(this::policies), new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(new SlotId(0));
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return request.apply(
                        new Call(Principal.operator("anne"), service.admit(anne).application(), 1, 1, deadline(), 0));
            }
        });
    }

    /** An operator's view of {@link #TOKEN} after a login, which rotating, renaming and destroying need. */
    public KeyService loggedInOperator() {
        ApplicationId application = service.admit(new Peer.Operator("anne")).application();
        AtomicLong sequence = new AtomicLong();
        Supplier<Call> calls = () -> new Call(
                Principal.operator("anne"), application, sequence.incrementAndGet(), sequence.get(), deadline(), 0);
        SessionHandle session =
                Refusal.valueOf(service.ask(calls.get(), new HsmRequest.OpenSession(new SlotId(0), true)));
        Secret pin = pin();
        Refusal.valueOf(service.ask(calls.get(), new HsmRequest.Login(session, Role.USER, pin)));
        return new KeyService(service, access.time(), new KeyGrants(this::policies), new KeyCaller() {
            @Override
            public KeyScope scope() {
                return KeyScope.of(session);
            }

            @Override
            public <T> T call(Function<Call, T> request) {
                return request.apply(calls.get());
            }
        });
    }

    /** @param target the path, and perhaps a query */
    public static KmsRequest request(String method, String target, Map<String, String> headers, byte[] body) {
        Map<String, List<String>> lists = new HashMap<>();
        headers.forEach((name, value) -> lists.put(name, List.of(value)));
        String[] parts = target.split("\\?", 2);
        return new KmsRequest(
                method, parts[0], parts.length > 1 ? parts[1] : "", lists, body, "127.0.0.1", List.of(), deadline());
    }

    /** Answers as the listener does, except that a defect is thrown. */
    public KmsResponse send(KmsRequest request) {
        return send(adapters, request);
    }

    public KmsResponse send(List<KmsAdapter> adapters, KmsRequest request) {
        KmsAdapter adapter =
                adapters.stream().filter(it -> it.serves(request)).findFirst().orElseThrow();
        IndicatorMark mark = new IndicatorMark();
        try {
            KmsRequest.requireAtMost(adapter.maxBodyBytes(request), request.body().length);
            return access.answer(adapter, () -> mark.collect(() -> adapter.handle(request)))
                    .indicating(mark);
        } catch (Refusal refusal) {
            return adapter.refused(request, refusal).indicating(mark);
        }
    }

    private static long deadline() {
        return System.nanoTime() + Duration.ofMinutes(1).toNanos();
    }

    private final class Credentials implements ApplicationAuthenticator {
        @Override
        public Renewed renew(String shown, String address) {
            return new Renewed(
                    shown, authenticate(new Proof.Bearer(shown), ApplicationInterface.NATIVE, address), false);
        }

        @Override
        public Authenticated authenticate(Proof proof, ApplicationInterface used, String address) {
            Authenticated application = applications.get(token(proof));
            if (application == null) {
                throw new Refusal(ProblemKind.NOT_SIGNED_IN, "The credential is not valid.");
            }
            if (proof instanceof Proof.SignedRequest signed
                    && !signature(signed.scope(), signed.stringToSign()).equals(signed.signature())) {
                throw new Refusal(ProblemKind.WRONG_SECRET, "The signature is wrong.");
            }
            return application;
        }

        @Override
        public SignInToken signIn(Proof proof, ApplicationInterface used, String address) {
            return new SignInToken(
                    token(proof),
                    authenticate(proof, used, address),
                    Instant.now().plusSeconds(3_600));
        }

        @Override
        public SignInToken delegate(Proof proof, Lifetime lifetime, ApplicationInterface used, String address) {
            return new SignInToken(
                    token(proof),
                    authenticate(proof, used, address),
                    Instant.now().plus(lifetime.first()));
        }

        @Override
        public Authenticated extend(Proof proof, Duration wanted, ApplicationInterface used, String address) {
            return authenticate(proof, used, address);
        }

        @Override
        public AuditAction revoke(Proof proof, ApplicationInterface used, String address) {
            applications.remove(token(proof));
            return AuditAction.of("RevokeCredential");
        }

        private static String token(Proof proof) {
            return switch (proof) {
                case Proof.Bearer bearer -> bearer.token();
                case Proof.SignedRequest signed -> signed.accessKeyId();
                case Proof.Certificate certificate ->
                    certificate
                                    .chain()
                                    .getFirst()
                                    .getSubjectX500Principal()
                                    .getName()
                                    .replaceAll(".*CN=([^,]*).*", "$1")
                            + "-token";
            };
        }
    }
}
