package io.craton.hsm.ops.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.list;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SignInRefusal;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.FormEncoded;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.http.CallerGate.Decision;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenCredential;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DispatcherTest {
    record Order(
            String name,
            Pin pin,
            @Nullable Integer count,
            @Nullable List<Item> items) {}

    record Item(String what) {}

    record Query(@Nullable Integer limit, @Nullable Boolean all) {}

    record Receipt(int number, String text) {}

    private static final Operator OFFICER = operator(Role.SECURITY_OFFICER);

    private final AtomicInteger carriedOut = new AtomicInteger();
    private Decision caller = new Decision.Known(OFFICER);
    private @Nullable Pin lastPin;
    private final MemoryTrail trail = new MemoryTrail();
    private final Dispatcher dispatcher = new Dispatcher((_, _) -> caller, trail.operators());

    private final Route<Order, Receipt> plainOrder =
            Route.of(new Endpoint<>(AdminOperation.TOKEN_INIT, Order.class, Receipt.class), call -> {
                lastPin = call.request().pin();
                return switch (call.request().name()) {
                    case "refused" -> Refusal.valueOf(Outcome.<Receipt>refused(Fault.PIN_LOCKED));
                    case "thrown" -> throw Refusal.of(Fault.PIN_LOCKED);
                    case "defect" -> throw new IllegalStateException("secret detail");
                    default ->
                        new Receipt(
                                carriedOut.incrementAndGet(),
                                call.parameter("id") + call.request().name());
                };
            });

    private final Route<Order, Receipt> order =
            plainOrder.handledBy(call -> switch (call.request().name()) {
                case "waits" ->
                    new RouteResult.Pending<>(new PendingApproval(
                            "a1", "Drain", 2, carriedOut.get(), Instant.parse("2026-12-21T10:00:00Z"), "Wait."));
                case "approved" ->
                    new RouteResult.Approved<>(
                            new RouteResult.Value<>(new Receipt(carriedOut.incrementAndGet(), "")),
                            "a1",
                            List.of(new OperatorId("ldap", "bob")));
                default -> plainOrder.handle(call);
            });

    private final Route<Query, Receipt> query = Route.of(
            new Endpoint<>(AdminOperation.TOKEN_LIST, Query.class, Receipt.class),
            call -> new Receipt(
                    call.request().limit() == null ? -1 : call.request().limit(), ""));

    @Test
    void executesPermittedOperations() throws IOException {
        ApiResponse answer = post("{\"name\":\"x\",\"pin\":\"1234\"}");

        assertThat(answer.status()).isEqualTo(200);
        assertThat(json(answer).get("text").asText()).isEqualTo("7x");
        assertThat(answer.headers().get("X-Request-Id")).matches("[0-9a-f]{16}");
    }

    @Test
    void auditsEveryChangeAndEveryDenial() {
        post("{\"name\":\"x\",\"pin\":\"1234\"}");
        post("{\"name\":\"refused\",\"pin\":\"1234\"}");
        post("{\"name\":\"defect\",\"pin\":\"1234\"}");
        dispatcher.serve(query, request("", "application/json", null));
        caller = new Decision.Known(operator(Role.VIEWER));
        post("{}");

        assertThat(trail.entries)
                .extracting(AuditEntry::result)
                .containsExactly(AuditEntry.SUCCESS, "PIN_LOCKED", "DEFECT", "NOT_ALLOWED");
        assertThat(trail.entries).allSatisfy(entry -> {
            assertThat(entry.act()).isEqualTo(AuditAction.of("token.init", AuditAction.detail("id", "7")));
            assertThat(entry.actor()).isInstanceOf(Actor.Person.class);
            assertThat(entry.request()).matches("[0-9a-f]{16}");
        });
    }

    record Tested(String failure) implements FailureReport {}

    @Test
    void auditsAFailedTestAsAFailure() {
        for (String failure : List.of("", "The server does not answer.")) {
            Route<Order, Tested> test = Route.of(
                    new Endpoint<>(AdminOperation.TOKEN_INIT, Order.class, Tested.class), _ -> new Tested(failure));
            ApiRequest request = request("{\"name\":\"x\",\"pin\":\"1234\"}", "application/json", null);
            assertThat(dispatcher.serve(test, request).status()).isEqualTo(200);
        }

        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly(AuditEntry.SUCCESS, AuditEntry.FAILED);
        assertThat(trail.entries.getLast().act().value("failure")).contains("The server does not answer.");
    }

    @Test
    void auditsRefusedCredentialsWithTheirInterfaceUpToALimit() {
        caller = new Decision.Refused(new SignInRefusal(SignInRefusal.Reason.NO_ROLE, "CN=eve has no role"));

        for (int i = 0; i < 25; i++) {
            post("{}");
        }

        assertThat(trail.entries).hasSize(20).allSatisfy(entry -> {
            assertThat(entry.result()).isEqualTo("NO_ROLE");
            assertThat(((Actor.Person) entry.actor()).authentication().interfaceName())
                    .isEqualTo("api");
        });
    }

    @Test
    void auditsAReadThatItsHandlerDenies() {
        Route<Query, Receipt> denying =
                query.handledBy(_ -> new RouteResult.Refused<>(Problem.of(ProblemKind.NOT_ALLOWED, "No.")));

        dispatcher.serve(denying, request("", "application/json", null));

        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly("NOT_ALLOWED");
    }

    @Test
    void auditsAMalformedChangeWithoutItsBody() {
        post("{\"name\":\"4711-secret\"}");

        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly("MALFORMED_REQUEST");
        assertThat(trail.entries.getFirst().act())
                .isEqualTo(AuditAction.of("token.init", AuditAction.detail("id", "7")));
    }

    @Test
    void answersAndAuditsAThrownRefusalLikeAReturnedOne() throws IOException {
        assertProblem(post("{\"name\":\"thrown\",\"pin\":\"1234\"}"), 423, "pin-locked");

        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly("PIN_LOCKED");
    }

    @Test
    void changesNothingThatCannotBeAudited() throws IOException {
        trail.writable = false;
        assertProblem(post("{\"name\":\"x\",\"pin\":\"1234\"}"), 503, "unavailable");
        assertThat(carriedOut).hasValue(0);
        assertThat(dispatcher
                        .serve(query, request("", "application/json", null))
                        .status())
                .isEqualTo(200);

        trail.writable = true;
        trail.fails = true;
        assertProblem(post("{\"name\":\"x\",\"pin\":\"1234\"}"), 503, "unavailable");
    }

    @Test
    void refusesAnUnknownCaller() throws IOException {
        caller = Decision.Anonymous.ANONYMOUS;
        assertProblem(post("{}"), 401, "not-signed-in");

        caller = new Decision.Refused(new SignInRefusal(SignInRefusal.Reason.CERTIFICATE_REFUSED, "revoked"));
        ApiResponse refused = post("{}");
        assertProblem(refused, 401, "not-signed-in");
        assertThat(new String(refused.body(), UTF_8))
                .contains("your certificate is not accepted", "Ask your security officer")
                .doesNotContain("revoked", "what you entered");
    }

    @Test
    void refusesWhatTheRolesDoNotAllowBeforeItReadsTheRequest() throws IOException {
        caller = new Decision.Known(operator(Role.VIEWER));
        ApiResponse answer = post("not JSON");
        assertProblem(answer, 403, "not-allowed");
        assertThat(json(answer).get("detail").asText())
                .isEqualTo("Permission denied: requires the role security-officer.");
    }

    @Test
    void reportsWhichFieldIsWrongWithoutRepeatingWhatItHolds() throws IOException {
        assertDetail(post("{\"name\":\"x\"}"), "the field /pin is missing.");
        assertDetail(post("{\"name\":\"x\",\"pin\":null}"), "the field /pin is missing.");
        assertDetail(
                post("{\"name\":\"x\",\"pin\":\"1\",\"count\":\"4711-secret\"}"),
                "the field /count does not match the OpenAPI document.");
        assertDetail(
                post("{\"name\":\"x\",\"pin\":\"1\",\"extra\":1}"),
                "the field /extra does not match the OpenAPI document.");
        assertDetail(
                post("{\"name\":\"x\",\"name\":\"y\"}"),
                "the request does not match the OpenAPI document.",
                "the body is not JSON.");
        assertDetail(post("{\"name\":\"x\",\"pin\":\"1\",\"items\":[{}]}"), "the field /items/0/what is missing.");
        assertDetail(post("{\"name\":\"x\",\"pin\":\"1\",\"items\":[null]}"), "the field /items/0 is missing.");
        assertDetail(post("{\"name\":"), "the body is not JSON.", "the request does not match the OpenAPI document.");
        assertDetail(
                post("{\"name\":\"x\",\"pin\":\"1\"} trailing"),
                "the request does not match the OpenAPI document.",
                "the body is not JSON.");
        assertThat(carriedOut).hasValue(0);
    }

    @Test
    void acceptsNothingButJson() throws IOException {
        assertProblem(
                dispatcher.serve(order, request("name=x", "application/x-www-form-urlencoded", null)),
                415,
                "wrong-content-type");
        assertThat(dispatcher
                        .serve(
                                order,
                                request("{\"name\":\"x\",\"pin\":\"1\"}", "Application/JSON; charset=utf-8", null))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void bindsTheQueryAndRefusesUnknownValues() throws IOException {
        assertThat(json(get(Map.of("limit", List.of("12")))).get("number").asInt())
                .isEqualTo(12);
        assertThat(json(get(Map.of())).get("number").asInt()).isEqualTo(-1);
        assertDetail(get(Map.of("limit", List.of("many"))), "the field /limit does not match the OpenAPI document.");
        assertDetail(get(Map.of("limits", List.of("1"))), "the field /limits does not match the OpenAPI document.");
        assertDetail(get(Map.of("limit", List.of("1", "2"))), "a parameter is duplicated.");
    }

    @Test
    void createsAProblemDocumentOfWhatATokenRefuses() throws IOException {
        ApiResponse answer = post("{\"name\":\"refused\",\"pin\":\"1\"}");
        assertProblem(answer, 423, "pin-locked");
        assertThat(json(answer).get("fault").asText()).isEqualTo("PIN_LOCKED");
        assertThat(json(answer).get("instance").asText())
                .isEqualTo("urn:craton-hsm:request:" + answer.headers().get("X-Request-Id"));
    }

    @Test
    void hidesInternalErrorsFromTheCaller() throws IOException {
        ApiResponse answer = post("{\"name\":\"defect\",\"pin\":\"1\"}");
        assertProblem(answer, 500, "defect");
        assertThat(new String(answer.body(), UTF_8)).doesNotContain("secret detail");
    }

    @Test
    void executesARequestWithAKeyOnce() throws IOException {
        String body = "{\"name\":\"x\",\"pin\":\"1\"}";
        ApiResponse first = dispatcher.serve(order, request(body, "application/json", "key-1"));
        ApiResponse second = dispatcher.serve(order, request(body, "application/json", "key-1"));
        ApiResponse another =
                dispatcher.serve(order, request("{\"name\":\"y\",\"pin\":\"1\"}", "application/json", "key-1"));

        assertThat(second.body()).isEqualTo(first.body());
        assertThat(second.headers()).containsEntry("Idempotency-Replayed", "true");
        assertProblem(another, 422, "key-reused");
        assertThat(carriedOut).hasValue(1);
        assertProblem(dispatcher.serve(order, request(body, "application/json", "a b")), 400, "malformed-request");
    }

    @Test
    void answersAndRecordsAnApprovalAndKeepsNoKeyForWhatWaits() throws IOException {
        ApiRequest waits = request("{\"name\":\"waits\",\"pin\":\"1\"}", "application/json", "key-3");
        ApiResponse pending = dispatcher.serve(order, waits);
        ApiResponse done =
                dispatcher.serve(order, request("{\"name\":\"approved\",\"pin\":\"1\"}", "application/json", "key-3"));

        assertThat(pending.status()).isEqualTo(202);
        assertThat(json(pending).get("approval").asText()).isEqualTo("a1");
        assertThat(done.status()).isEqualTo(200);
        assertThat(trail.entries)
                .extracting(AuditEntry::result)
                .containsExactly("APPROVAL_PENDING", AuditEntry.SUCCESS);
        assertThat(trail.entries.getLast().act().details())
                .extracting(detail -> detail.name() + "=" + detail.value())
                .containsExactly("id=7", "approval=a1", "approvedBy=[ldap:bob]");
    }

    @Test
    void neverExecutesALaterAttempt() throws IOException {
        String waits = "{\"name\":\"waits\",\"pin\":\"1\"}";
        dispatcher.serve(order, request(waits, "application/json", "known", "1"));
        ApiResponse known = dispatcher.serve(order, request(waits, "application/json", "known", "2"));
        ApiResponse forgotten =
                dispatcher.serve(order, request("{\"name\":\"x\",\"pin\":\"1\"}", "application/json", "other", "2"));

        assertThat(known.status()).isEqualTo(202);
        assertThat(known.headers()).containsKey("Idempotency-Replayed");
        assertProblem(forgotten, 503, "unavailable");
        assertThat(forgotten.headers()).doesNotContainKey("Idempotency-Replayed");
        assertThat(trail.entries).extracting(AuditEntry::result).containsExactly("APPROVAL_PENDING");
    }

    @Test
    void forgetsTheKeyOfARequestThatEndedInADefect() {
        String body = "{\"name\":\"defect\",\"pin\":\"1\"}";
        assertThat(dispatcher
                        .serve(order, request(body, "application/json", "key-2"))
                        .status())
                .isEqualTo(500);
        assertThat(dispatcher
                        .serve(order, request("{\"name\":\"x\",\"pin\":\"1\"}", "application/json", "key-2"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void slowsASourceDownThatAsksTooOften() throws IOException {
        ApiResponse last = get(Map.of());
        for (int i = 0; i < 2_000 && last.status() == 200; i++) {
            last = get(Map.of());
        }
        assertProblem(last, 429, "too-many-requests");
        assertThat(last.headers()).containsEntry("Retry-After", "1");
    }

    @Test
    void readsAFormIfARouteTakesOneAndPassesOverWhatItDoesNotName() throws IOException {
        Route<Told, Told> form = Route.of(
                new Endpoint<>(AdminOperation.SIGN_IN_BACK_CHANNEL_LOGOUT, Told.class, Told.class),
                call -> call.request());
        String type = "application/x-www-form-urlencoded; charset=utf-8";
        ApiResponse answer = dispatcher.serve(form, request("other=1&word=a%20b+c&other=2", type, null));
        assertThat(json(answer).get("word").asText()).isEqualTo("a b c");
        assertThat(dispatcher.serve(form, request("other=1", type, null)).status())
                .isEqualTo(400);
        assertThat(dispatcher.serve(form, request("word=1&word=2", type, null)).status())
                .isEqualTo(400);
        assertThat(dispatcher.serve(form, request("word=%zz", type, null)).status())
                .isEqualTo(400);
        assertProblem(
                dispatcher.serve(form, request("{\"word\":\"a\"}", "application/json", null)),
                415,
                "wrong-content-type");
    }

    record Told(String word) implements FormEncoded {}

    @Test
    void wipesTheBody() {
        ApiRequest request = request("{\"name\":\"x\",\"pin\":\"1234\"}", "application/json", null);
        dispatcher.serve(order, request);
        assertThat(request.body()).containsOnly(0);
    }

    @Test
    void wipesThePinOfARequestHoweverItEnds() throws IOException {
        for (String name : List.of("x", "refused", "defect")) {
            post("{\"name\":\"" + name + "\",\"pin\":\"1234\"}");
            assertThat(lastPin).as(name).extracting("characters").isEqualTo(new char[4]);
        }
        byte[] refused = "{\"pin\":\"1234\",\"name\":\"x\",\"count\":\"many\"}".getBytes(UTF_8);
        RequestPins pins = new RequestPins();
        assertThatThrownBy(() -> RequestJson.readBody(refused, Order.class, pins))
                .isInstanceOf(RequestJson.MalformedException.class);
        assertThat(pins)
                .extracting("pins", list(Pin.class))
                .singleElement()
                .extracting("characters")
                .isEqualTo("1234".toCharArray());
    }

    @Test
    void countsUnroutedRequestsTowardsTheLimit() throws IOException {
        assertProblem(unknown(), 404, "not-found");
        // Over time, a few more requests are allowed.
        await().untilAsserted(() -> {
            useUpTheLimit();
            assertProblem(get(Map.of()), 429, "too-many-requests");
        });
    }

    private void useUpTheLimit() throws IOException {
        ApiResponse last = unknown();
        for (int i = 0; i < 2_000 && last.status() == 404; i++) {
            last = unknown();
        }
        assertProblem(last, 429, "too-many-requests");
    }

    private ApiResponse unknown() {
        return dispatcher.unknown("192.0.2.1", ProblemKind.NOT_FOUND, "There is no such route.");
    }

    private ApiResponse post(String body) {
        return dispatcher.serve(order, request(body, "application/json", null));
    }

    private ApiResponse get(Map<String, List<String>> parameters) {
        return dispatcher.serve(
                query,
                new ApiRequest(
                        "192.0.2.1",
                        List.of(),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Map.of(),
                        parameters,
                        new byte[0],
                        TokenCredential.WithoutPin.ROLE));
    }

    private static ApiRequest request(String body, String contentType, @Nullable String key) {
        return request(body, contentType, key, null);
    }

    private static ApiRequest request(String body, String contentType, @Nullable String key, @Nullable String attempt) {
        return new ApiRequest(
                "192.0.2.1",
                List.of(),
                Optional.empty(),
                false,
                Optional.of(contentType),
                Optional.ofNullable(key).map(text -> IdempotencyKey.of(text, attempt)),
                Map.of("id", "7"),
                Map.of(),
                body.getBytes(UTF_8),
                TokenCredential.WithoutPin.ROLE);
    }

    private static Operator operator(Role role) {
        return new Operator(new OperatorId("certificate", "anne"), Set.of(role), SecondFactorUse.NOT_REQUIRED);
    }

    private static JsonNode json(ApiResponse answer) throws IOException {
        return new ObjectMapper().readTree(answer.body());
    }

    private static void assertDetail(ApiResponse answer, String... anyOf) throws IOException {
        assertThat(answer.status()).isEqualTo(400);
        assertThat(json(answer).get("detail").asText()).isIn((Object[]) anyOf);
    }

    private static void assertProblem(ApiResponse answer, int status, String kind) throws IOException {
        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.contentType()).isEqualTo("application/problem+json");
        assertThat(json(answer).get("type").asText()).isEqualTo("urn:craton-hsm:problem:" + kind);
        assertThat(json(answer).get("status").asInt()).isEqualTo(status);
    }
}
