package io.craton.hsm.ops.route;

import static io.craton.hsm.ops.route.KeyFixture.done;
import static io.craton.hsm.ops.route.KeyFixture.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.token.TokenApi.PinPolicyRequest;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.api.token.TokenHeaders;
import io.craton.hsm.ops.http.JsonCaller;
import io.craton.hsm.ops.http.JsonCaller.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.key.InventoryResource;
import io.craton.hsm.ops.route.key.KeyRoutes;
import io.craton.hsm.ops.route.token.RecoveryResource;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenDeletionResource;
import io.craton.hsm.ops.route.token.TokenResource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Operators reach keys by the token's label and their role, and need a PIN only if the token is attended. */
class KeysByRoleTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String PIN = "horse 4410";
    private static final Map<String, String> AES = Map.of("type", "aes", "label", "cards");

    private final Fixture fixture = new Fixture();
    private final MemoryTrail trail = new MemoryTrail();
    private final RouteCaller.Caller anne = new RouteCaller.Caller(
            new Operator(
                    new OperatorId("certificate", "anne"),
                    Set.of(Role.CRYPTO_OFFICER, Role.SECURITY_OFFICER),
                    SecondFactorUse.NOT_REQUIRED),
            "192.0.2.1");
    private final List<Route<?, ?>> routes = Stream.of(
                    new SlotResource(fixture).routes(),
                    new TokenResource(fixture).routes(),
                    new RecoveryResource(fixture).routes(),
                    new TokenDeletionResource(fixture).routes(),
                    new InventoryResource(fixture, "test").routes(),
                    KeyRoutes.all(fixture))
            .flatMap(List::stream)
            .<Route<?, ?>>map(new TokenResolver(fixture)::before)
            .toList();
    private final JsonCaller api = new JsonCaller(routes, trail.operators());

    @BeforeEach
    void createTokens() {
        fixture.admin.allSlotsAnswer = true;
        done(ask(anne, AdminOperation.TOKEN_CREATE, "", Map.of("label", "pay roll", "soPin", PIN, "userPin", PIN)));
        done(ask(
                anne,
                AdminOperation.TOKEN_CREATE,
                "",
                Map.of("label", "root", "soPin", PIN, "userPin", PIN, "unattended", false)));
    }

    @Test
    void generatingAKeyLeavesOneAuditRecordWithItsTokenAndName() {
        fixture.auditIn(trail);
        trail.entries.clear();

        done(ask(anne, AdminOperation.KEY_GENERATE, "pay roll", AES));

        assertThat(trail.entries).singleElement().satisfies(entry -> {
            assertThat(entry.act().name()).isEqualTo("key.generate");
            assertThat(entry.act().value("slot")).isPresent();
            assertThat(entry.act().value("key_name")).contains("cards");
            assertThat(entry.steps()).extracting(it -> it.act().name()).containsExactly("GenerateKey");
        });
    }

    @Test
    void aRoleIsEnoughForTheKeysOfANewTokenAndLeavesNoSession() {
        done(ask(anne, AdminOperation.KEY_GENERATE, "pay roll", AES));
        done(ask(anne, AdminOperation.KEY_ROTATE, "pay roll", Map.of()));
        assertThat(done(ask(anne, AdminOperation.KEY_VERSIONS, "pay roll", Map.of()))
                        .path("versions"))
                .hasSize(2);
        done(ask(anne, AdminOperation.KEY_DISABLE, "pay roll", Map.of("reason", "test")));

        assertThat(fixture.node.sessions()).isZero();
        assertThat(fixture.node.token(new SlotId(0)).applications()).isZero();
        assertThat(trail.entries.getLast().toString()).contains("key.disable", "pay roll");
    }

    @Test
    void everyOperationThatLogsInNeedsThePinOfAnAttendedToken() {
        try (TokenCredential pin = Fixture.userPin(PIN)) {
            done(ask(anne.offering(pin), AdminOperation.KEY_GENERATE, "root", AES));
            done(ask(anne.offering(pin), AdminOperation.KEY_SHOW, "root", Map.of()));
        }
        // Neither the check that the leader remembers nor another login stands in for the PIN.
        assertThat(routes)
                .filteredOn(route -> route.operation().logsIn())
                .hasSizeGreaterThan(30)
                .allSatisfy(route -> {
                    Fixture.assertRefused(withoutRequest(route), 409, "USER_NOT_LOGGED_IN");
                });
        assertThat(done(ask(
                                anne.offering(TokenCredential.WithoutPin.PUBLIC_ONLY),
                                AdminOperation.KEY_LIST,
                                "root",
                                Map.of()))
                        .path("keys"))
                .isEmpty();
        assertThat(fixture.node.sessions()).isZero();
        assertThat(trail.entries.toString()).doesNotContain(PIN);
    }

    /** The login comes before a handler reads its request. */
    @SuppressWarnings("unchecked")
    private RouteResult<?> withoutRequest(Route<?, ?> route) {
        try (RequestLogin login = new RequestLogin(TokenCredential.WithoutPin.ROLE)) {
            return ((Route<Record, ?>) route)
                    .handle(call(Map.of("slot", "1"), (Record) new Empty()).with(login));
        }
    }

    @Test
    void logsInToNoTokenThatHasTakenTheSlotDuringTheRequest() {
        SlotId slot = new SlotId(1);
        TokenDescription first = fixture.node.token(slot);
        try (RequestLogin login = new RequestLogin(Fixture.userPin(PIN))) {
            login.noteToken(first);
            done(ask(
                    anne,
                    AdminOperation.TOKEN_DESTROY,
                    "root",
                    Map.of("serial", first.view().serial())));
            done(ask(anne, AdminOperation.TOKEN_CREATE, "", Map.of("label", "root", "soPin", PIN, "userPin", PIN)));
            assertThat(fixture.node.token(slot).view().initialized()).isTrue();

            assertThatExceptionOfType(Refusal.class)
                    .isThrownBy(() -> login.keys(fixture, call(Map.of(), new Empty()), slot))
                    .matches(it -> it.is(Fault.SESSION_HANDLE_INVALID));
        }
        assertThat(fixture.node.sessions()).isZero();
    }

    @Test
    void aWrongPinIsTriedOnceHoweverManyRequestsCarryIt() {
        RouteCaller.Caller mistaken = anne.offering(Fixture.userPin("not the PIN"));

        assertThat(refusal(ask(mistaken, AdminOperation.KEY_LIST, "root", Map.of())))
                .contains("incorrect");
        assertThat(refusal(ask(mistaken, AdminOperation.KEY_LIST, "root", Map.of())))
                .contains("needs its user PIN");

        assertThat(fixture.node.token(new SlotId(1)).userPinFailures()).isOne();
    }

    @Test
    void findsATokenWhileAnotherDoesNotAnswerAndRecordsAChangeOfAMissingOne() {
        assertThat(refusal(ask(anne, AdminOperation.KEY_GENERATE, "missing", AES)))
                .isEqualTo("There is no such token.");
        assertThat(trail.entries.getLast().toString()).contains("key.generate", "missing", "NOT_FOUND");

        fixture.admin.allSlotsAnswer = false;

        done(ask(anne, AdminOperation.KEY_LIST, "pay roll", Map.of()));
        assertThat(refusal(ask(anne, AdminOperation.KEY_LIST, "root", Map.of())))
                .contains("do not answer");
    }

    @Test
    void refusesALabelThatAnApplicationHasGivenToASecondToken() {
        OperatorApplication process =
                new OperatorApplication(fixture.hsm, anne.operator().id());
        ApiCall<Empty> any = call(Map.of(), new Empty());
        Refusal.valueOf(fixture.hsm.ask(
                process.next(any.principal(), any.deadlineNanos()),
                new HsmRequest.InitToken(new SlotId(1), Fixture.pin(PIN).into(fixture.hsm.secrets()), "pay roll")));

        assertThat(refusal(ask(anne, AdminOperation.KEY_GENERATE, "pay roll", AES)))
                .startsWith("Several tokens");
        done(ask(anne, AdminOperation.KEY_GENERATE, "slot:0", AES));
        assertThat(refusal(ask(anne, AdminOperation.TOKEN_RENAME, "slot:1", Map.of("label", "slot:0"))))
                .contains("slot:N");
    }

    @Test
    @SuppressWarnings("unchecked")
    void aCallKeepsItsTokenAndAnApprovalItsBasisWhenLabelsAreSwapped() {
        var route = (Route<PinPolicyRequest, ?>) routes.stream()
                .filter(it -> it.operation() == AdminOperation.PIN_SET_POLICY)
                .findFirst()
                .orElseThrow();
        ApiCall<PinPolicyRequest> byLabel = call(Map.of("token", "pay roll"), new PinPolicyRequest(9));
        ApiCall<PinPolicyRequest> checked = route.resolver().apply(byLabel);
        ChangeSummary approved = route.describe(checked);
        assertThat(route.resolver()
                        .apply(call(Map.of("token", "slot:0"), byLabel.request()))
                        .parameters())
                .isEqualTo(checked.parameters());

        done(ask(anne, AdminOperation.TOKEN_RENAME, "pay roll", Map.of("label", "former")));
        done(ask(anne, AdminOperation.TOKEN_RENAME, "root", Map.of("label", "pay roll")));

        assertThat(route.describe(route.resolver().apply(byLabel)).basis()).isNotEqualTo(approved.basis());
        assertThat(Fixture.value(route.handle(checked), TokenChanged.class).label())
                .isEqualTo("former");
    }

    @Test
    void aRoleThatCannotManageKeysCannotTryPinsThroughTheInventory() {
        Operator viewer =
                new Operator(new OperatorId("certificate", "vera"), Set.of(Role.VIEWER), SecondFactorUse.NOT_REQUIRED);
        try (TokenCredential guess = Fixture.userPin("a guess")) {
            RouteCaller.Caller caller = new RouteCaller.Caller(viewer, "192.0.2.2").offering(guess);
            done(api.get(caller, AdminOperation.KEY_INVENTORY, Map.of(), Map.of("slot", "1")));
            assertThat(fixture.node.token(new SlotId(1)).userPinFailures()).isZero();

            assertThat(refusal(
                            api.get(anne.offering(guess), AdminOperation.KEY_INVENTORY, Map.of(), Map.of("slot", "1"))))
                    .contains("incorrect");
        }
    }

    @Test
    void theHeaderCarriesEveryPin() {
        String header = TokenHeaders.encode(Fixture.pin("ä 100%\r\n+"));

        assertThat(header).isEqualTo("%C3%A4%20100%25%0D%0A+");
        assertThat(TokenHeaders.decode(header).orElseThrow())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("ä 100%\r\n+");
        assertThat(List.of("100%", "%4", "%zz", "ä"))
                .allMatch(it -> TokenHeaders.decode(it).isEmpty());
    }

    private <Q> ApiCall<Q> call(Map<String, String> path, Q request) {
        long deadlineNanos = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        return new ApiCall<>(
                "0123", "192.0.2.1", List.of(), Optional.of(anne.operator()), path, request, deadlineNanos);
    }

    private Reply ask(RouteCaller.Caller caller, AdminOperation operation, String token, Map<String, ?> fields) {
        Map<String, String> path = new HashMap<>(Map.of("token", token, "key", "cards"));
        path.keySet().retainAll(operation.variables());
        return api.ask(
                caller,
                operation,
                path,
                Map.of(),
                JSON.valueToTree(fields).toString().getBytes(StandardCharsets.UTF_8));
    }
}
