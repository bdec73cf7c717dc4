package io.craton.hsm.actors.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.FoundObjects;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.core.hsm.KeyPairHandles;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.RetryMark;
import io.craton.hsm.core.hsm.SessionView;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.Role;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.MechanismParameters.None;
import io.craton.hsm.core.mechanism.NamedCurve;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.secret.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Behaves like the client library: numbers its requests and talks to one node at a time. Not thread-safe. */
public final class TestApplication {
    static final String SO_PIN = "so-pin-8417";
    public static final String USER_PIN = "user-pin-2951";

    /** PIN derivations take seconds on a busy machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int FOUND_PAGE = 3;

    private final FakeCluster cluster;
    private final ApplicationId id;
    private String node;
    private long sequence;
    private long moves;
    private Principal principal;

    public TestApplication(FakeCluster cluster, String node) {
        this(cluster, node, new Peer.Named("app-1000", "user 1000"));
    }

    TestApplication(FakeCluster cluster, String node, Peer owner) {
        this.cluster = cluster;
        this.node = node;
        this.id = cluster.service(node).admit(owner).application();
        this.principal = Principal.application(owner.caller().name(), AccessPolicy.UNRESTRICTED);
    }

    /** An application that logs in to a token it initialises in {@code slot}, with a user PIN. */
    public static void initialize(FakeCluster cluster, SlotId slot) {
        TestApplication officer = new TestApplication(cluster, "n1");
        officer.initToken(slot);
        SessionHandle session = officer.open(slot);
        done(officer.login(session, Role.SECURITY_OFFICER, SO_PIN));
        done(officer.at().ask(officer.call(), new HsmRequest.InitPin(session, officer.pin(USER_PIN))));
        officer.close(session);
    }

    public ApplicationId id() {
        return id;
    }

    public HsmService at() {
        return cluster.service(node);
    }

    String node() {
        return node;
    }

    /** From here on its requests go to another node. */
    public void moveTo(String other) {
        moves++;
        strayTo(other);
    }

    /** Sends the next requests to another node without counting a move, like delayed requests. */
    void strayTo(String other) {
        node = other;
    }

    public Call call() {
        return call(PATIENCE);
    }

    public Call call(Duration timeout) {
        sequence++;
        return new Call(principal, id, sequence, sequence, System.nanoTime() + timeout.toNanos(), moves);
    }

    /** Makes the next calls as a registered application with this policy. */
    void restrict(String application, AccessPolicy current) {
        actAs(Principal.application(application, current));
    }

    void actAs(Principal next) {
        principal = next;
    }

    Principal principal() {
        return principal;
    }

    /** A call with this content digest. */
    Call call(Octets content) {
        return as(call(), content);
    }

    /** The same request again, with a new deadline. */
    Call again(Call call) {
        return again(call, PATIENCE);
    }

    Call again(Call call, Duration timeout) {
        return new Call(
                principal,
                call.application(),
                call.sequence(),
                call.oldestUnanswered(),
                System.nanoTime() + timeout.toNanos(),
                moves,
                call.content(),
                new RetryMark());
    }

    /** Another request under the same number. */
    Call as(Call call, Octets content) {
        return new Call(
                principal,
                call.application(),
                call.sequence(),
                call.oldestUnanswered(),
                call.deadlineNanos(),
                moves,
                Optional.of(content),
                new RetryMark());
    }

    public Secret pin(String text) {
        return at().secrets().take(text.getBytes(StandardCharsets.UTF_8));
    }

    void initToken(SlotId slot) {
        done(at().ask(call(), new HsmRequest.InitToken(slot, pin(SO_PIN), "a token")));
    }

    public SessionHandle open(SlotId slot) {
        return done(at().ask(call(), new HsmRequest.OpenSession(slot, true)));
    }

    SessionHandle openReadOnly(SlotId slot) {
        return done(at().ask(call(), new HsmRequest.OpenSession(slot, false)));
    }

    /** A read-write session whose user is logged in. */
    public SessionHandle openLoggedIn(SlotId slot) {
        SessionHandle session = open(slot);
        done(login(session, Role.USER, USER_PIN));
        return session;
    }

    public void close(SessionHandle session) {
        done(at().ask(call(), new HsmRequest.CloseSession(session)));
    }

    public Outcome<Outcome.Unit> login(SessionHandle session, Role role, String pin) {
        return at().ask(call(), new HsmRequest.Login(session, role, pin(pin)));
    }

    public void logout(SessionHandle session) {
        done(at().ask(call(), new HsmRequest.Logout(session)));
    }

    public SessionView view(SessionHandle session) {
        return done(at().ask(call(), new HsmRequest.GetSession(session)));
    }

    ObjectHandle aesKey(SessionHandle session, boolean onToken) {
        return done(at().ask(
                        call(), new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, Template.of(aes(onToken)))));
    }

    public ObjectHandle hmacKey(SessionHandle session, boolean onToken) {
        Attributes template = Attributes.builder()
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.VALUE_LEN, 32)
                .build();
        return done(at().ask(
                        call(),
                        new HsmRequest.GenerateKey(session, Mechanism.GENERIC_SECRET_KEY_GEN, Template.of(template))));
    }

    static Attributes aes(boolean onToken) {
        return Attributes.builder()
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.VALUE_LEN, 32)
                .build();
    }

    public KeyPairHandles ecPair(SessionHandle session, boolean onToken) {
        return done(ecPair(call(), session, onToken));
    }

    Outcome<KeyPairHandles> ecPair(Call call, SessionHandle session, boolean onToken) {
        Attributes publicKey = Attributes.builder()
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.EC_PARAMS, NamedCurve.P_256.ecParams())
                .build();
        Attributes privateKey =
                Attributes.builder().put(AttributeType.TOKEN, onToken).build();
        return at().ask(
                        call,
                        new HsmRequest.GenerateKeyPair(
                                session, Mechanism.EC_KEY_PAIR_GEN, Template.of(publicKey), Template.of(privateKey)));
    }

    /** A data object with {@code label}. */
    public static Template data(String label, boolean onToken, boolean isPrivate) {
        return Template.of(Attributes.builder()
                .put(ObjectClass.DATA)
                .put(AttributeType.TOKEN, onToken)
                .put(AttributeType.PRIVATE, isPrivate)
                .put(AttributeType.LABEL, text(label))
                .put(AttributeType.VALUE, text("value of " + label))
                .build());
    }

    public ObjectHandle create(SessionHandle session, Template template) {
        return done(at().ask(call(), new HsmRequest.CreateObject(session, template)));
    }

    List<ObjectHandle> find(SessionHandle session) {
        return find(session, Attributes.NONE);
    }

    /** Every match, read in pages so small that there are several. */
    List<ObjectHandle> find(SessionHandle session, Attributes wanted) {
        List<ObjectHandle> found = new ArrayList<>();
        FoundObjects page = FoundObjects.at(List.of(), false);
        do {
            ObjectHandle after = page.reached();
            page = done(at().ask(call(), new HsmRequest.FindObjects(session, Template.of(wanted), after, FOUND_PAGE)));
            found.addAll(page.handles());
        } while (!page.isLast());
        return found;
    }

    public Outcome<byte[]> sign(SessionHandle session, Mechanism mechanism, ObjectHandle key, byte[] data) {
        return at().ask(
                        call(),
                        new HsmRequest.Sign(session, new OperationSpec(mechanism, None.NONE, key), Slice.of(data)));
    }

    public Outcome<Outcome.Unit> verify(
            SessionHandle session, Mechanism mechanism, ObjectHandle key, byte[] data, byte[] signature) {
        return at().ask(
                        call(),
                        new HsmRequest.Verify(
                                session, new OperationSpec(mechanism, None.NONE, key), Slice.of(data), signature));
    }

    public Outcome<byte[]> encrypt(
            SessionHandle session, Mechanism mechanism, MechanismParameters parameters, ObjectHandle key, byte[] data) {
        return at().ask(
                        call(),
                        new HsmRequest.Encrypt(session, new OperationSpec(mechanism, parameters, key), Slice.of(data)));
    }

    public Outcome<byte[]> decrypt(
            SessionHandle session, Mechanism mechanism, MechanismParameters parameters, ObjectHandle key, byte[] data) {
        return at().ask(
                        call(),
                        new HsmRequest.Decrypt(session, new OperationSpec(mechanism, parameters, key), Slice.of(data)));
    }

    static Octets text(String text) {
        return Octets.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    public static <T> T done(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault, var _) -> throw new AssertionError("refused: " + fault);
        };
    }

    /** Whatever the reason. */
    public static void assertRefused(Outcome<?> outcome, Fault fault) {
        assertThat((Object) outcome).isEqualTo(new Outcome.Refused<>(fault, outcome.reason()));
    }
}
