package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.ops.route.Fixture.assertRefused;
import static io.craton.hsm.ops.route.Fixture.reason;
import static io.craton.hsm.ops.route.Fixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.approval.InMemoryApprovalState;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Initialising a token and destroying an object, each of which requires two approvals. */
class ApprovalGateTest {
    private static final Operator ANNE = operator("anne", Role.SECURITY_OFFICER, Role.CRYPTO_OFFICER);
    private static final Operator BOB = operator("bob", Role.SECURITY_OFFICER, Role.CRYPTO_OFFICER, Role.APPROVER);
    private static final Operator CAROL = operator("carol", Role.SECURITY_OFFICER, Role.CRYPTO_OFFICER, Role.APPROVER);
    private static final Operator DAN = operator("dan", Role.APPROVER);

    record Init(String label, Pin soPin) {}

    private final Fixture fixture = new Fixture();
    private final ApprovalService service =
            new ApprovalService(new InMemoryApprovalState(), new MemoryTrail().operators(), Clock.systemUTC());

    private final ApprovalGate gate = new ApprovalGate(fixture);
    private final List<String> done = new ArrayList<>();
    private Optional<Refusal> refusal = Optional.empty();
    private int keys = 41;

    private final Route<Init, Empty> init =
            gate.before(Route.of(new Endpoint<>(AdminOperation.TOKEN_INIT, Init.class, Empty.class), call -> {
                        done.add(call.parameter("slot") + call.request().label());
                        call.request().soPin().close();
                        return answer();
                    })
                    .describedAs(call -> "Initialise " + call.request().label() + ": destroys " + keys + " keys"));

    private final Route<Empty, Empty> destroy =
            gate.before(Route.of(new Endpoint<>(AdminOperation.OBJECT_DESTROY, Empty.class, Empty.class), call -> {
                done.add(call.parameter("object"));
                return answer();
            }));

    @BeforeEach
    void open() {
        fixture.approvals = service;
        fixture.with(ApprovalRules.NONE.with(Effect.DESTRUCTION, 2));
    }

    @AfterEach
    void close() {
        service.close();
        fixture.close();
    }

    private Empty answer() {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        return new Empty();
    }

    private static Operator operator(String name, Role... roles) {
        return new Operator(new OperatorId("certificate", name), Set.of(roles), SecondFactorUse.NOT_REQUIRED);
    }

    private static <Q extends Record, R> RouteResult<R> call(
            Route<Q, R> route, Operator operator, Q request, Map<String, String> parameters) {
        return route.handle(new ApiCall<>(
                "0123", "192.0.2.1", List.of(), Optional.of(operator), parameters, request, Long.MAX_VALUE));
    }

    private RouteResult<Empty> init(Operator operator, String label, String pin) {
        return call(init, operator, new Init(label, new Pin(pin.toCharArray())), Map.of("slot", "1"));
    }

    private static String pending(RouteResult<?> answer) {
        assertThat(answer).isInstanceOf(RouteResult.Pending.class);
        return ((RouteResult.Pending<?>) answer).approval().approval();
    }

    private RouteResult<?> about(Operator operator, String method, String path, String id) {
        Route<?, ?> route = new ApprovalResource(fixture)
                .routes().stream()
                        .filter(each -> each.method().name().equals(method)
                                && each.path().equals("/api/v1/approvals/{approval}" + path))
                        .findFirst()
                        .orElseThrow();
        return nothing(route, operator, id);
    }

    @SuppressWarnings("unchecked")
    private static <R> RouteResult<R> nothing(Route<?, R> route, Operator operator, String id) {
        return call((Route<Empty, R>) route, operator, new Empty(), Map.of("approval", id));
    }

    private ApprovalEntry approve(Operator operator, String id) {
        return value(about(operator, "POST", "/approve", id), ApprovalEntry.class);
    }

    @Test
    void executesOnceForTheRequesterAfterTwoApprovals() {
        String id = pending(init(ANNE, "x", "1234"));
        assertThat(approve(BOB, id).words()).isEqualTo("Waiting for 1 more approval.");
        assertThat(pending(init(ANNE, "x", "1234"))).isEqualTo(id);
        assertThat(approve(CAROL, id).words()).startsWith("Approved, but not executed");
        assertThat(done).isEmpty();

        assertThat(pending(init(BOB, "x", "1234"))).isNotEqualTo(id);
        assertThat(value(init(ANNE, "x", "1234"), Empty.class)).isEqualTo(new Empty());
        assertThat(pending(init(ANNE, "x", "1234"))).isNotEqualTo(id);
        assertThat(done).containsExactly("1x");
    }

    @Test
    void reportsWhyTheStateOfApprovalsIsUnavailable() {
        Route<Empty, Empty> route = Route.of(
                new Endpoint<>(AdminOperation.APPROVAL_LIST, Empty.class, Empty.class),
                _ -> Refusals.ofApprovals(fixture, _ -> {
                    throw new OperatorStateUnavailableException(
                            "the journal rejected the change", new IllegalStateException());
                }));

        RouteResult<Empty> answer = call(route, ANNE, new Empty(), Map.of());

        assertRefused(answer, 503, null);
        assertThat(reason(answer)).isEqualTo("Approvals are unavailable: the journal rejected the change.");
    }

    @Test
    void aChangedRequestOrSecretNeedsANewApproval() {
        String id = pending(init(ANNE, "x", "1234"));
        approve(BOB, id);
        approve(CAROL, id);

        assertThat(pending(init(ANNE, "y", "1234"))).isNotEqualTo(id);
        assertThat(pending(init(ANNE, "x", "1235"))).isNotEqualTo(id);
        assertThat(done).isEmpty();
    }

    @Test
    void showsApproversAllButTheSecretsAndHidesNoCharacter() {
        String id = pending(init(ANNE, "a\u202eb\" 1", "geheim"));

        ApprovalEntry entry = value(about(BOB, "GET", "", id), ApprovalEntry.class);

        assertThat(entry.request())
                .isEqualTo("POST /api/v1/tokens/slot:1/init {\"label\":\"a\\u202eb\\\" 1\",\"soPin\":\"(secret)\"}");
        assertThat(entry.description()).isEqualTo("Initialise a\\u202eb\" 1: destroys 41 keys");
        assertThat(entry.toString()).doesNotContain("geheim");
    }

    @Test
    void anApprovalDoesNotCoverMoreThanItsApproversWereTold() {
        String id = pending(init(ANNE, "x", "1234"));
        approve(BOB, id);
        approve(CAROL, id);
        keys++;

        RouteResult<Empty> again = init(ANNE, "x", "1234");

        assertThat(pending(again)).isNotEqualTo(id);
        assertThat(((RouteResult.Pending<Empty>) again).approval().words())
                .contains("destroys 42 keys", id + ": Outdated");
        assertThat(done).isEmpty();
    }

    @Test
    void acceptsVotesOnlyFromOthersWhoCouldMakeTheChange() {
        Operator self = operator("anne", Role.SECURITY_OFFICER, Role.APPROVER);
        String id = pending(init(ANNE, "x", "1234"));

        assertRefused(about(self, "POST", "/approve", id), 403, null);
        assertRefused(about(DAN, "POST", "/approve", id), 404, null);
        assertRefused(about(DAN, "GET", "", id), 404, null);
        assertRefused(about(BOB, "POST", "/approve", "00"), 404, null);
    }

    @Test
    void aDenialEndsARequestAndIsReportedOnTheNextAttempt() {
        String id = pending(init(ANNE, "x", "1234"));
        assertThat(value(about(BOB, "POST", "/deny", id), ApprovalEntry.class).words())
                .startsWith("Denied by bob");
        assertRefused(about(CAROL, "POST", "/approve", id), 409, null);

        RouteResult<Empty> again = init(ANNE, "x", "1234");
        assertThat(((RouteResult.Pending<Empty>) again).approval().words()).contains(id + ": Denied by bob");
    }

    @Test
    @Tag("full")
    void anApprovalSurvivesARefusalButNotAnUnknownOutcome() {
        String id = pending(init(ANNE, "x", "1234"));
        approve(BOB, id);
        approve(CAROL, id);
        refusal = Optional.of(Refusal.conflict("Sessions are open."));
        assertThat(reason(((RouteResult.Approved<Empty>) init(ANNE, "x", "1234")).answer()))
                .isEqualTo("Sessions are open.");
        refusal = Optional.of(new Refusal(ProblemKind.UNAVAILABLE, "No answer."));
        assertThat(reason(((RouteResult.Approved<Empty>) init(ANNE, "x", "1234")).answer()))
                .isEqualTo("No answer.");

        assertThat(pending(init(ANNE, "x", "1234"))).isNotEqualTo(id);
        assertThat(done).hasSize(2);
        assertThat(value(about(BOB, "GET", "", id), ApprovalEntry.class).words())
                .contains("may have been executed");
    }

    @Test
    @Tag("full")
    void recognisesARequestRepeatedInTheSameTokenOnly() {
        Map<String, String> first = Map.of("slot", "1", "object", "42");

        Map<String, String> otherSlot = Map.of("slot", "0", "object", "42");
        String id = pending(call(destroy, ANNE, new Empty(), first));
        approve(BOB, id);
        approve(CAROL, id);

        assertThat(pending(call(destroy, ANNE, new Empty(), otherSlot))).isNotEqualTo(id);
        assertThat(value(call(destroy, ANNE, new Empty(), first), Empty.class)).isEqualTo(new Empty());
    }

    @Test
    void refusesUnreadableAndUnstorableRequests() {
        assertRefused(init(ANNE, "x".repeat(ApprovalLimits.MAX_TEXT_CHARS), "1234"), 413, null);
        fixture.stopServing();
        assertRefused(init(ANNE, "x", "1234"), 503, null);
        assertThat(done).isEmpty();
    }

    @Test
    @Tag("full")
    void completingARequestNeedsItsApprovalsRequesterAndSecretAndStoresNoOther() {
        String id = pending(init(ANNE, "x", "1234"));
        approve(BOB, id);
        assertThat(pending(ApprovalGate.completing(id, () -> init(ANNE, "x", "1234"))))
                .isEqualTo(id);
        approve(CAROL, id);

        assertRefused(ApprovalGate.completing(id, () -> init(ANNE, "x", "1235")), 409, null);
        assertRefused(ApprovalGate.completing(id, () -> init(ANNE, "y", "1234")), 409, null);
        assertRefused(ApprovalGate.completing(id, () -> init(BOB, "x", "1234")), 409, null);
        value(ApprovalGate.completing(id, () -> init(ANNE, "x", "1234")), Empty.class);
        assertRefused(ApprovalGate.completing(id, () -> init(ANNE, "x", "1234")), 409, null);

        assertThat(done).containsExactly("1x");
        assertThat(service.list()).hasSize(1);
    }
}
