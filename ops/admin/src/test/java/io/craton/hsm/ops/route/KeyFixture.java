package io.craton.hsm.ops.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.access.AccessPolicy;
import io.craton.hsm.core.access.Grant;
import io.craton.hsm.core.access.Rates;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.key.KeyEdit;
import io.craton.hsm.core.key.KeyProperties;
import io.craton.hsm.core.key.KeySpec;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.Template;
import io.craton.hsm.core.object.rules.Exemption;
import io.craton.hsm.core.object.rules.KeyPolicy;
import io.craton.hsm.core.object.rules.TokenPolicy;
import io.craton.hsm.keys.attest.AttestationService;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.key.InventoryResource;
import io.craton.hsm.ops.route.key.KeyRoutes;
import io.craton.hsm.ops.route.key.UsageResource;
import io.craton.hsm.ops.route.token.DeviceResource;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenDeletionResource;
import io.craton.hsm.ops.route.token.TokenResource;
import io.craton.hsm.ops.route.token.UnattendedResource;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes for keys on a real in-memory node, called with JSON as a crypto officer who has the attended demo token's PIN. */
public final class KeyFixture implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static final String SO_PIN = "87654321";

    private final Fixture fixture;
    private final int slot;

    /** Stays logged in, like an application. */
    private final OperatorApplication process;

    private final SessionHandle session;
    private final TokenCredential pin = Fixture.userPin("1234");
    private TokenCredential offered = pin;

    public static final Operator SECURITY_OFFICER = new Operator(
            new OperatorId("certificate", "sam"), Set.of(Role.SECURITY_OFFICER), SecondFactorUse.NOT_REQUIRED);

    public final RouteCaller.Caller caller = new RouteCaller.Caller(
            new Operator(
                    new OperatorId("certificate", "anne"), Set.of(Role.CRYPTO_OFFICER), SecondFactorUse.NOT_REQUIRED),
            "192.0.2.1");

    public final RouteCaller api;
    public final JsonCaller json;

    public KeyFixture() {
        this(new Fixture(), 0, "demo", Optional.empty());
    }

    /** The same for a second token. Closing either closes both. */
    public KeyFixture second() {
        return second(Optional.empty());
    }

    /** @param device must be attached */
    public KeyFixture second(Optional<DeviceBinding> device) {
        fixture.admin.allSlotsAnswer = true;
        return new KeyFixture(fixture, 1, "second", device);
    }

    private KeyFixture(Fixture fixture, int slot, String label, Optional<DeviceBinding> device) {
        this.fixture = fixture;
        this.slot = slot;
        api = new RouteCaller(routes(fixture), new MemoryTrail().operators());
        json = new JsonCaller(api);
        device.ifPresentOrElse(
                it -> fixture.node.initialize(new SlotId(slot), label, it),
                () -> fixture.node.initialize(new SlotId(slot), label));
        process = new OperatorApplication(fixture.hsm, caller.operator().id());
        session = Refusal.valueOf(fixture.hsm.ask(next(), new HsmRequest.OpenSession(new SlotId(slot), true)));
        logIn();
    }

    private Call next() {
        return process.next(Principal.operator("test"), System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
    }

    private static List<Route<?, ?>> routes(Fixture fixture) {
        return Stream.of(
                        new SlotResource(fixture).routes(),
                        new TokenResource(fixture).routes(),
                        new TokenDeletionResource(fixture).routes(),
                        new DeviceResource(fixture).routes(),
                        new UnattendedResource(fixture).routes(),
                        KeyRoutes.all(fixture),
                        new InventoryResource(fixture, "test").routes(),
                        new UsageResource(fixture).routes())
                .flatMap(List::stream)
                .<Route<?, ?>>map(new TokenResolver(fixture)::before)
                .toList();
    }

    public List<Route<?, ?>> routes() {
        return routes(fixture);
    }

    public void attestWith(AttestationService service) {
        fixture.attestation = service;
    }

    public Reply asSecurityOfficer(AdminOperation operation, Map<String, ?> fields) {
        return json.ask(
                new RouteCaller.Caller(SECURITY_OFFICER, "192.0.2.2"),
                operation,
                Map.of("slot", Integer.toString(slot)),
                Map.of(),
                json(fields));
    }

    public void allowStatefulSigning() {
        done(asSecurityOfficer(AdminOperation.TOKEN_STATEFUL_SIGNING_SET, Map.of("enabled", true, "acceptRisk", true)));
    }

    /** Generates a key under an exemption, which the token no longer has afterwards. Returns its handle. */
    public String generateWithUnenforcedAwsPolicy(String label) {
        SlotId token = new SlotId(slot);
        fixture.node.setPolicy(token, new TokenPolicy(KeyPolicy.STRICT, List.of(Exemption.UNENFORCED_AWS_POLICIES)));
        KeyProperties properties = KeyProperties.DEFAULT.with(List.of(new KeyEdit.SetAwsPolicy("{}", false)));
        Template key = Template.of(KeySpec.named("aes").template(label, properties, ObjectClass.SECRET_KEY));
        Refusal.valueOf(once(session -> new HsmRequest.GenerateKey(session, Mechanism.AES_KEY_GEN, key)));
        fixture.node.setPolicy(token, TokenPolicy.DEFAULT);
        return labelled(label);
    }

    /** Deletes the token with one key in it. Returns its serial number. */
    public String deleteToken() {
        generate("aes", "kept");
        withAllSlots();
        Refusal.valueOf(fixture.hsm.ask(next(), new HsmRequest.CloseSession(session)));
        String serial = fixture.node.token(new SlotId(slot)).view().serial();
        done(asSecurityOfficer(AdminOperation.TOKEN_DESTROY, Map.of("serial", serial)));
        return serial;
    }

    public String labelled(String label) {
        return list(Map.of("search", label)).at("/keys/0/key").asText();
    }

    /** Sends one request in a session of the operator. */
    public <R> Outcome<R> once(Function<SessionHandle, HsmRequest<R>> request) {
        return ask(request);
    }

    /** Gives slot 1 its leader back. */
    public KeyFixture withAllSlots() {
        fixture.admin.allSlotsAnswer = true;
        return this;
    }

    /** Replaces the grants of an application in this token. */
    public void grant(String application, String... grants) {
        fixture.policies.put(
                application,
                new AccessPolicy(
                        Stream.of(grants)
                                .map(it -> Grant.parse("slot=" + slot + " " + it))
                                .toList(),
                        Rates.UNLIMITED));
    }

    public Fixture node() {
        return fixture;
    }

    /** @param key the path variable for a key or an object; empty if the route has none */
    public Reply call(AdminOperation operation, String key, Map<String, ?> fields) {
        Map<String, String> path = path(operation, key);
        RouteCaller.Caller caller =
                this.caller.offering(operation.logsIn() ? offered : TokenCredential.WithoutPin.ROLE);
        return operation.method().hasBody()
                ? json.ask(caller, operation, path, Map.of(), json(fields))
                : json.ask(
                        caller,
                        operation,
                        path,
                        JSON.convertValue(fields, new TypeReference<Map<String, String>>() {}),
                        new byte[0]);
    }

    private Map<String, String> path(AdminOperation operation, String key) {
        Map<String, String> path = new HashMap<>();
        operation.variables().forEach(name -> path.put(name, key));
        if (path.remove(AdminOperation.TOKEN) != null) {
            path.put("slot", Integer.toString(slot));
        }
        return path;
    }

    /** Approves a request as it would be described now. The result runs its handler, after the approval's last check. */
    @SuppressWarnings("unchecked")
    public Supplier<RouteResult<?>> approve(AdminOperation operation, String key, Record request) {
        Route<Record, ?> route = (Route<Record, ?>) routes().stream()
                .filter(each -> each.operation() == operation)
                .findFirst()
                .orElseThrow();
        Map<String, String> path = path(operation, key);
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        ApiCall<Record> call =
                new ApiCall<>("0123", "192.0.2.1", List.of(), Optional.of(caller.operator()), path, request, deadline);
        ChangeSummary approved = inLogin(call, route::describe);
        return () -> inLogin(call.approvedAs(approved, 1, Optional.empty()), route::handle);
    }

    private <T> T inLogin(ApiCall<Record> call, Function<ApiCall<Record>, T> work) {
        try (RequestLogin login = new RequestLogin(offered)) {
            return work.apply(call.with(login));
        }
    }

    /** Like {@link #call}, for a body with numbers. */
    public Reply post(AdminOperation operation, String key, String json) {
        return this.json.ask(
                caller.offering(offered),
                operation,
                path(operation, key),
                Map.of(),
                json.getBytes(StandardCharsets.UTF_8));
    }

    public String generate(String type, String label) {
        return done(call(AdminOperation.KEY_GENERATE, "", Map.of("type", type, "label", label)))
                .path("key")
                .asText();
    }

    /** An AES key that allows every mode. */
    public String generateUnbound(String label) {
        return done(call(AdminOperation.KEY_GENERATE, "", Map.of("type", "aes", "label", label, "bound", false)))
                .path("key")
                .asText();
    }

    public JsonNode list(Map<String, String> query) {
        return done(call(AdminOperation.KEY_LIST, "", query));
    }

    public JsonNode show(String key) {
        return done(call(AdminOperation.KEY_SHOW, key, Map.of()));
    }

    /** Runs requests as an application that has logged in, and waits until the token has its counts. */
    public void as(String application, int times, Function<SessionHandle, HsmRequest<?>> request) {
        ApplicationId id =
                fixture.hsm.admit(new Peer.Named(application, "test")).application();
        AtomicLong sequence = new AtomicLong();
        Supplier<Call> calls = () -> new Call(
                new Principal.Application(Caller.application(application, "test"), AccessPolicy.UNRESTRICTED),
                id,
                sequence.incrementAndGet(),
                sequence.get(),
                System.nanoTime() + TimeUnit.MINUTES.toNanos(1),
                0);

        SessionHandle handle = ((Outcome.Done<SessionHandle>)
                        fixture.hsm.ask(calls.get(), new HsmRequest.OpenSession(new SlotId(slot), true)))
                .value();
        var _ = fixture.hsm.ask(
                calls.get(),
                new HsmRequest.Login(
                        handle,
                        io.craton.hsm.core.id.Role.USER,
                        Fixture.pin("1234").into(fixture.hsm.secrets())));
        for (int i = 0; i < times; i++) {
            var _ = fixture.hsm.ask(calls.get(), request.apply(handle));
        }
        fixture.node.keyUses().report().orTimeout(1, TimeUnit.MINUTES).join();
    }

    /** Changes an attribute as a PKCS#11 application does, which can choose any text. */
    public void set(String key, AttributeType type, String text) {
        Template change = Template.of(Attributes.builder()
                .put(type, Octets.wrap(text.getBytes(StandardCharsets.UTF_8)))
                .build());
        ObjectHandle handle = new ObjectHandle(Long.parseLong(key));
        assertThat(ask(session -> new HsmRequest.SetAttributes(session, handle, change))
                        .isDone())
                .isTrue();
    }

    public void sign(String application, String key, Mechanism mechanism, int times) {
        OperationSpec use =
                new OperationSpec(mechanism, MechanismParameters.None.NONE, new ObjectHandle(Long.parseLong(key)));
        as(application, times, handle -> new HsmRequest.Sign(handle, use, Slice.of(new byte[32])));
    }

    public static JsonNode done(Reply reply) {
        return reply.answer().orElseThrow(() -> new AssertionError(reply));
    }

    public static String refusal(Reply reply) {
        assertThat(reply).isInstanceOf(Reply.Refused.class);
        return ((Reply.Refused) reply).detail();
    }

    private static byte[] json(Map<String, ?> fields) {
        return JSON.valueToTree(fields).toString().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        pin.close();
        fixture.close();
    }

    /** Sends one request in a session of the operator. */
    public synchronized <R> Outcome<R> ask(Function<SessionHandle, HsmRequest<R>> request) {
        return fixture.hsm.ask(next(), request.apply(session));
    }

    public InMemoryNode token() {
        return fixture.node;
    }

    /** Logs the operator out of the token. Further calls ask for public objects only. */
    public void logOut() {
        offered = TokenCredential.WithoutPin.PUBLIC_ONLY;
        assertThat(ask(HsmRequest.Logout::new).isDone()).isTrue();
    }

    public void logIn() {
        offered = pin;
        assertThat(ask(handle -> new HsmRequest.Login(
                                handle,
                                io.craton.hsm.core.id.Role.USER,
                                Fixture.pin("1234").into(fixture.hsm.secrets())))
                        .isDone())
                .isTrue();
    }
}
