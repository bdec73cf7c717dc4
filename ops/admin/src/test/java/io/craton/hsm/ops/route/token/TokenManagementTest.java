package io.craton.hsm.ops.route.token;

import static io.craton.hsm.ops.route.Fixture.assertRefused;
import static io.craton.hsm.ops.route.Fixture.pin;
import static io.craton.hsm.ops.route.Fixture.reason;
import static io.craton.hsm.ops.route.Fixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.admin.NewToken;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.Roles;
import io.craton.hsm.auth.settings.ApprovalRules;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.TokenView;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.key.GenerateRequest;
import io.craton.hsm.ops.api.key.Generated;
import io.craton.hsm.ops.api.key.ObjectList;
import io.craton.hsm.ops.api.key.ObjectSearch;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.api.token.TokenApi.BlankRequest;
import io.craton.hsm.ops.api.token.TokenApi.CreateRequest;
import io.craton.hsm.ops.api.token.TokenApi.ForceInitRequest;
import io.craton.hsm.ops.api.token.TokenApi.InitRequest;
import io.craton.hsm.ops.api.token.TokenApi.PinPolicyRequest;
import io.craton.hsm.ops.api.token.TokenApi.RenameRequest;
import io.craton.hsm.ops.api.token.TokenApi.TokenChanged;
import io.craton.hsm.ops.api.token.TokenApi.UserPinRequest;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.OperatorApplication;
import io.craton.hsm.ops.route.RequestLogin;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.key.KeyRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Creating, renaming and replacing tokens on a real node with two slots. */
class TokenManagementTest {
    private static final SlotId FIRST = new SlotId(0);
    private static final String SO_PIN = "officer-pin";
    private static final String USER_PIN = "user-pin-1";

    private final Fixture fixture = new Fixture();
    private final OperatorApplication application = new OperatorApplication(fixture.hsm, new OperatorId("test", "app"));
    private final List<Route<?, ?>> routes = Stream.of(
                    new SlotResource(fixture).routes(),
                    new TokenResource(fixture).routes(),
                    new RecoveryResource(fixture).routes(),
                    new TokenDeletionResource(fixture).routes(),
                    KeyRoutes.all(fixture))
            .flatMap(List::stream)
            .toList();

    @BeforeEach
    void createToken() {
        fixture.admin.allSlotsAnswer = true;
        assertThat(value(create("payments", 10), TokenChanged.class).slot()).isZero();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void createsAUsableTokenInTheNextEmptySlot() {
        assertThat(token().applications()).isZero();
        value(logIn(USER_PIN), ObjectList.class);

        assertThat(value(create("web", null), TokenChanged.class).slot()).isOne();
        assertThat(reason(create("third", null)))
                .startsWith("All 2 slots have a token. Remove the setting cluster.slots");
    }

    @Test
    void refusesLabelsThatAreTakenInvalidOrCannotBeChecked() {
        assertThat(reason(create("payments", null))).contains("Another token already has the label");
        assertRefused(
                call(AdminOperation.TOKEN_INIT, new InitRequest("payments", pin(SO_PIN)), "slot", "1"), 409, null);
        for (String label : List.of("", "payments ", "a\nb", "x".repeat(33))) {
            assertRefused(create(label, null), 400, null);
        }
        value(create("x".repeat(32), null), TokenChanged.class);
        assertRefused(rename("x".repeat(32)), 409, null);
        fixture.admin.allSlotsAnswer = false;
        assertThat(reason(rename("other"))).startsWith("Slot 1 does not answer");
    }

    @Test
    void neverReplacesATokenThatAnotherRequestHasCreatedFirst() {
        try (NewToken late = new NewToken("", "late", 0, secret(SO_PIN), secret(USER_PIN))) {
            assertThat(fixture.admin.tokenManager().create(FIRST, late, application.request(), next().deadlineNanos()))
                    .isEqualTo(Outcome.refused(Fault.ACTION_PROHIBITED));
        }
        assertThat(token().label()).isEqualTo("payments");
    }

    @Test
    void renamesATokenWhileItIsInUse() {
        String serial = token().serial();
        RequestLogin login = fixture.logIn(USER_PIN);

        value(rename("billing"), TokenChanged.class);

        assertThat(tokenInfo().label()).isEqualTo("billing");
        assertThat(tokenInfo().minPinBytes()).isEqualTo(10);
        assertThat(token().serial()).isEqualTo(serial);
        assertThat(token().logins()).isOne();
        login.close();
    }

    @Test
    void enforcesTheMinimumPinLengthOnEveryPath() {
        assertThat(reason(create("web", 11))).isEqualTo("The user PIN must have 11 to 255 bytes.");
        assertThat(reason(create("web", 12))).startsWith("Both PINs must have 12");
        assertRefused(policy(5), 400, null);
        assertRefused(policy(65), 400, null);
        value(policy(64), TokenChanged.class);
        value(policy(12), TokenChanged.class);
        assertThat(tokenInfo().minPinBytes()).isEqualTo(12);

        assertThat(reason(call(
                        AdminOperation.PIN_RESET, new UserPinRequest(pin(SO_PIN), pin("x".repeat(11))), "slot", "0")))
                .isEqualTo("A new PIN must have 12 to 255 bytes.");
        assertRefused(init(), 422, "PIN_LEN_RANGE");
        assertRefused(forceInit(token().serial(), USER_PIN), 422, "PIN_LEN_RANGE");
        SessionHandle session = ((Outcome.Done<SessionHandle>)
                        fixture.hsm.ask(next(), new HsmRequest.OpenSession(FIRST, true)))
                .value();
        assertThat(fixture.hsm.ask(next(), new HsmRequest.SetPin(session, secret(USER_PIN), secret("x".repeat(11)))))
                .isEqualTo(Outcome.refused(Fault.PIN_LEN_RANGE));
        assertThat(fixture.hsm.ask(next(), new HsmRequest.SetPin(session, secret(USER_PIN), secret("x".repeat(12)))))
                .isEqualTo(Outcome.OK);
    }

    @Test
    void keepsTheMinimumPinLengthUntilTheTokenIsDeleted() {
        value(init(), Empty.class);
        assertThat(token().minPinLength()).isEqualTo(10);

        value(delete(), Empty.class);
        assertThat(token().minPinLength()).isEqualTo(6);
    }

    @Test
    void changesOnlyTheNamedPartsOfThePolicyAndKeepsItUntilTheTokenIsDeleted() {
        assertThat(token().policy().words()).isEqualTo("strict");
        var loosen = new TokenApi.PolicyRequest("compatible", List.of("weak-rsa", "sha1-signing"), null);
        assertThat(describe(AdminOperation.TOKEN_SET_POLICY, loosen))
                .isEqualTo("Change the policy of token \"payments\": use the compatible key policy;"
                        + " allow verifying with RSA keys below 2048 bits; allow signatures with SHA-1");

        value(setPolicy(loosen), TokenChanged.class);
        value(setPolicy(new TokenApi.PolicyRequest(null, null, List.of("weak-rsa"))), TokenChanged.class);
        value(rename("cards"), TokenChanged.class);
        value(forceInit(token().serial(), "another-pin"), TokenChanged.class);
        assertThat(token().policy().words()).isEqualTo("compatible, allows sha1-signing");

        value(delete(), Empty.class);
        value(create("payments", null), TokenChanged.class);
        assertThat(token().policy().words()).isEqualTo("strict");
    }

    @Test
    void refusesAPolicyThatIsUnknownEmptyOrContradictory() {
        assertRefused(setPolicy(new TokenApi.PolicyRequest("lax", null, null)), 400, null);
        assertRefused(setPolicy(new TokenApi.PolicyRequest(null, List.of("md5"), null)), 400, null);
        assertRefused(setPolicy(new TokenApi.PolicyRequest(null, List.of(), null)), 400, null);
        assertRefused(setPolicy(new TokenApi.PolicyRequest(null, List.of("weak-rsa"), List.of("weak-rsa"))), 400, null);
    }

    private RouteResult<?> setPolicy(TokenApi.PolicyRequest request) {
        return call(AdminOperation.TOKEN_SET_POLICY, request, "slot", "0");
    }

    @Test
    void replacesATokenWithoutItsSoPinAndSaysWhatIsLost() {
        String serial = token().serial();
        RequestLogin login = fixture.logIn(USER_PIN);
        generate("aes");
        generate("ec");
        assertThat(describe(AdminOperation.TOKEN_INIT, new InitRequest("payments", pin(SO_PIN))))
                .isEqualTo("Initialise token \"payments\": destroys 2 keys and 1 other object");
        assertRefused(forceInit(serial, "another-pin"), 409, "SESSION_EXISTS");
        login.close();
        assertRefused(forceInit("ff00", "another-pin"), 422, "ARGUMENTS_BAD");

        value(forceInit(serial, "another-pin"), TokenChanged.class);

        assertThat(token().objects()).isZero();
        assertThat(token().label()).isEqualTo("payments");
        assertThat(token().serial()).isNotEqualTo(serial);
        assertRefused(logIn(USER_PIN), 422, "PIN_INCORRECT");
        value(logIn("another-pin"), ObjectList.class);
    }

    @Test
    void showsForWhomAPinIsLockedAndHowManyAttemptsAreLeft() {
        assertRefused(logIn("wrong"), 422, "PIN_INCORRECT");
        assertThat(token().userPin().words()).isEqualTo("1 failed attempt, 9 left");
        assertThat(token().userPin().owners())
                .singleElement()
                .satisfies(owner -> assertThat(owner.attemptsLeft()).isEqualTo(4));
        for (int i = 0; i < 4; i++) {
            assertRefused(logIn("wrong"), 422, "PIN_INCORRECT");
        }

        assertThat(token().userPin().locked()).isFalse();
        assertThat(token().userPin().words()).isEqualTo("5 failed attempts, 5 left; locked for certificate:anne");
        assertThat(token().soPin().words()).isEqualTo("set");
    }

    /** Whatever interrupts a deletion, the next token in the slot must not inherit the team. */
    @Test
    void keepsATokenUntilTheRolesInItAreRemoved() {
        Assignee team = OperatorSettings.BLANK.group("certificate", "ou=shop");
        fixture.settings.change(it -> it.withRoles(team, Roles.of(Set.of(Role.CRYPTO_OFFICER), SlotSet.of(FIRST))));
        fixture.store.beforeCommit = () -> {
            throw new OperatorStateUnavailableException("the leader has died", new IllegalStateException());
        };

        assertRefused(delete(), 503, null);
        assertThat(token().initialized()).isTrue();

        value(delete(), Empty.class);
        assertThat(token().initialized()).isFalse();
        assertThat(fixture.store.latest().rolesOf(team).isEmpty()).isTrue();
    }

    @Test
    void aDeletedTokenFreesItsLabelKeepsItsSlotAndComesBackWithItsRules() {
        generate("aes");
        String serial = Objects.requireNonNull(token().serial());
        ApprovalRules.Subject rule = new ApprovalRules.Subject(Effect.DISCLOSURE, FIRST);
        fixture.settings.change(it -> it.with(it.approvals().with(rule, 2)));

        value(delete(), Empty.class);

        assertThat(fixture.store.latest().approvals().get(rule)).isZero();
        assertThat(deleted()).singleElement().satisfies(it -> {
            assertThat(List.of(it.label(), it.serial(), it.contents())).containsExactly("payments", serial, "1 key");
            assertThat(Duration.between(it.deletedAt(), it.erasedAt())).hasDays(7);
        });
        assertThat(reason(init())).startsWith("Slot 0 is kept for the deleted token \"payments\" until");
        assertThat(value(create("payments", null), TokenChanged.class).slot()).isOne();
        assertThat(reason(create("third", null))).startsWith("All 2 slots have a token, or a deleted one");
        assertThat(reason(undelete(serial, null))).contains("Another token already has the label");

        value(undelete(serial, "old-payments"), TokenChanged.class);

        assertThat(token().label()).isEqualTo("old-payments");
        assertThat(value(logIn(USER_PIN), ObjectList.class).objects()).hasSize(1);
        assertThat(fixture.store.latest().approvals().get(rule)).isEqualTo(2);
        assertThat(deleted()).isEmpty();
    }

    @Test
    void aPurgeSaysWhatIsLostAndFreesTheSlot() {
        generate("aes");
        BlankRequest serial = new BlankRequest(Objects.requireNonNull(token().serial()));
        assertRefused(call(AdminOperation.TOKEN_PURGE, serial, "slot", "0"), 404, null);
        assertThat(describe(AdminOperation.TOKEN_DESTROY, serial))
                .isEqualTo("Delete token \"payments\": destroys 1 key after 7 days");
        value(delete(), Empty.class);
        assertThat(describe(AdminOperation.TOKEN_PURGE, serial))
                .isEqualTo("Erase the deleted token \"payments\" permanently, with 1 key");

        value(call(AdminOperation.TOKEN_PURGE, serial, "slot", "0"), TokenChanged.class);

        assertRefused(undelete(serial.serial(), null), 404, null);
        assertThat(value(create("next", null), TokenChanged.class).slot()).isZero();
    }

    private List<SlotView.Deleted> deleted() {
        return value(call(AdminOperation.TOKEN_LIST_DELETED, new Empty()), TokenApi.DeletedTokens.class)
                .tokens();
    }

    private RouteResult<?> undelete(String serial, @Nullable String label) {
        return call(AdminOperation.TOKEN_UNDELETE, new TokenApi.UndeleteRequest(serial, label), "slot", "0");
    }

    private RouteResult<?> create(String label, @Nullable Integer minPinLength) {
        return call(
                AdminOperation.TOKEN_CREATE,
                new CreateRequest(label, pin(SO_PIN), pin(USER_PIN), null, minPinLength, null, false));
    }

    private RouteResult<?> init() {
        return call(AdminOperation.TOKEN_INIT, new InitRequest("payments", pin(SO_PIN)), "slot", "0");
    }

    private RouteResult<?> delete() {
        return call(
                AdminOperation.TOKEN_DESTROY, new BlankRequest(Objects.requireNonNull(token().serial())), "slot", "0");
    }

    private RouteResult<?> rename(String label) {
        return call(AdminOperation.TOKEN_RENAME, new RenameRequest(label), "slot", "0");
    }

    private RouteResult<?> policy(int length) {
        return call(AdminOperation.PIN_SET_POLICY, new PinPolicyRequest(length), "slot", "0");
    }

    private RouteResult<?> forceInit(@Nullable String serial, String pins) {
        return call(
                AdminOperation.TOKEN_FORCE_INIT,
                new ForceInitRequest(String.valueOf(serial), pin(pins), pin(pins)),
                "slot",
                "0");
    }

    private RouteResult<?> logIn(String userPin) {
        fixture.credential = Fixture.userPin(userPin);
        return call(
                AdminOperation.OBJECT_LIST, new ObjectSearch(null, null, null, null, null, null, null), "slot", "0");
    }

    private void generate(String type) {
        fixture.credential = Fixture.userPin(USER_PIN);
        value(
                call(
                        AdminOperation.KEY_GENERATE,
                        new GenerateRequest(
                                type, type, null, null, null, null, null, null, null, null, null, null, null, null),
                        "slot",
                        "0"),
                Generated.class);
    }

    private SlotView.Token token() {
        return Objects.requireNonNull(value(call(AdminOperation.TOKEN_SHOW, new Empty(), "slot", "0"), SlotView.class)
                .token());
    }

    /** What C_GetTokenInfo reports. */
    private TokenView tokenInfo() {
        return ((Outcome.Done<TokenView>) fixture.hsm.ask(next(), new HsmRequest.GetToken(FIRST))).value();
    }

    private Call next() {
        return application.next(
                Principal.operator("test:app"),
                System.nanoTime() + Duration.ofMinutes(1).toNanos());
    }

    private Secret secret(String text) {
        return pin(text).into(fixture.hsm.secrets());
    }

    private String describe(AdminOperation operation, Record request) {
        List<Route<?, ?>> describers =
                routes.stream().<Route<?, ?>>map(TokenManagementTest::describer).toList();
        return value(
                        fixture.call(describers, operation.method().name(), operation.path(), request, "slot", "0"),
                        ChangeSummary.class)
                .words();
    }

    private static <Q extends Record> Route<Q, ChangeSummary> describer(Route<Q, ?> route) {
        return Route.of(new Endpoint<>(route.operation(), route.request(), ChangeSummary.class), route::describe);
    }

    private RouteResult<?> call(AdminOperation operation, Record request, String... variables) {
        return fixture.call(routes, operation.method().name(), operation.path(), request, variables);
    }
}
