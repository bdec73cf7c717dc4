package io.craton.hsm.ops.route.application;

import static io.craton.hsm.ops.route.Fixture.assertRefused;
import static io.craton.hsm.ops.route.Fixture.pin;
import static io.craton.hsm.ops.route.Fixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.actors.view.TokenDescription;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.application.SessionApi;
import io.craton.hsm.ops.api.application.SessionApi.SessionPageRequest;
import io.craton.hsm.ops.api.application.SessionApi.Sessions;
import io.craton.hsm.ops.api.key.Deletion;
import io.craton.hsm.ops.api.key.GenerateRequest;
import io.craton.hsm.ops.api.key.Generated;
import io.craton.hsm.ops.api.key.ObjectList;
import io.craton.hsm.ops.api.key.ObjectSearch;
import io.craton.hsm.ops.api.key.ObjectView;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi.BlankRequest;
import io.craton.hsm.ops.api.token.TokenApi.InitRequest;
import io.craton.hsm.ops.api.token.TokenApi.Slots;
import io.craton.hsm.ops.api.token.TokenApi.SoPinRequest;
import io.craton.hsm.ops.api.token.TokenApi.UnlockRequest;
import io.craton.hsm.ops.api.token.TokenApi.UserPinRequest;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.RequestLogin;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.TokenCredential;
import io.craton.hsm.ops.route.key.KeyRoutes;
import io.craton.hsm.ops.route.token.RecoveryResource;
import io.craton.hsm.ops.route.token.SlotResource;
import io.craton.hsm.ops.route.token.TokenDeletionResource;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TokenResourcesTest {
    private static final String SO_PIN = "officer-1";
    private static final String USER_PIN = "user-1";
    private static final String TOKEN = "/api/v1/tokens/{token}";

    private int made;
    private final Fixture fixture = new Fixture();
    private final List<Route<?, ?>> routes = Stream.of(
                    new SlotResource(fixture).routes(),
                    new RecoveryResource(fixture).routes(),
                    new TokenDeletionResource(fixture).routes(),
                    new ApplicationResource(fixture).routes(),
                    KeyRoutes.all(fixture))
            .flatMap(List::stream)
            .toList();

    @BeforeEach
    void initialise() {
        value(init("0", SO_PIN), Empty.class);
        value(userPin(SO_PIN), Empty.class);
        fixture.credential = Fixture.userPin(USER_PIN);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void initialisesAgainWithTheRightPinOnly() {
        assertRefused(init("0", "wrong-pin"), 422, "PIN_INCORRECT");
        assertRefused(init("7", SO_PIN), 404, "SLOT_ID_INVALID");
        assertRefused(init("zero", SO_PIN), 404, null);
        assertRefused(
                call("POST", "/api/v1/tokens/{token}/init", new InitRequest("x".repeat(33), pin(SO_PIN)), "slot", "0"),
                400,
                null);
        assertThat(fixture.node.sessions()).isZero();
    }

    @Test
    void setsTheUserPinAsTheOfficerAndLeavesNoSession() {
        assertRefused(userPin("wrong"), 422, "PIN_INCORRECT");
        assertThat(fixture.node.sessions()).isZero();
        assertThat(token().logins()).isZero();
    }

    @Test
    void changesTheSoPinOnlyWithTheCurrentOne() {
        assertRefused(soPin("wrong-pin", "another-pin"), 422, "PIN_INCORRECT");
        assertRefused(soPin(SO_PIN, "x"), 422, "PIN_LEN_RANGE");
        value(soPin(SO_PIN, "another-pin"), Empty.class);

        assertThat(fixture.node.sessions()).isZero();
        value(open(USER_PIN), ObjectList.class);
        assertRefused(userPin(SO_PIN), 422, "PIN_INCORRECT");
        value(userPin("another-pin"), Empty.class);
    }

    private RouteResult<?> soPin(String current, String next) {
        return call("PUT", "/api/v1/tokens/{token}/so-pin", new SoPinRequest(pin(current), pin(next)), "slot", "0");
    }

    @Test
    void unlocksEitherPin() {
        assertRefused(open("wrong"), 422, "PIN_INCORRECT");
        assertRefused(userPin("wrong"), 422, "PIN_INCORRECT");
        assertThat(token().soPinFailures()).isOne();

        value(unlock("security-officer"), Empty.class);
        assertThat(token().soPinFailures()).isZero();
        assertThat(token().userPinFailures()).isOne();

        value(unlock("user"), Empty.class);
        assertThat(token().userPinFailures()).isZero();
        assertRefused(unlock("root"), 400, null);
    }

    @Test
    void destroysOnlyTheTokenWhoseSerialNumberIsGivenAndNobodyUses() {
        assertRefused(blank("ff00"), 422, "ARGUMENTS_BAD");
        RequestLogin login = fixture.logIn(USER_PIN);
        assertRefused(blank(token().view().serial()), 409, "SESSION_EXISTS");
        login.close();
        value(blank(token().view().serial()), Empty.class);
        assertThat(token().view().initialized()).isFalse();
    }

    private TokenDescription token() {
        return fixture.node.token(new SlotId(0));
    }

    private RouteResult<?> unlock(String pin) {
        return call("POST", "/api/v1/tokens/{token}/unlock", new UnlockRequest(pin), "slot", "0");
    }

    private RouteResult<?> blank(String serial) {
        return call("POST", "/api/v1/tokens/{token}/blank", new BlankRequest(serial), "slot", "0");
    }

    @Test
    void showsASlotWhoseLeaderIsGoneAsNotAnswering() {
        Slots slots = value(call("GET", "/api/v1/tokens", new Empty()), Slots.class);
        assertThat(slots.slots()).hasSize(2);
        assertThat(slots.slots().getFirst().token()).isNotNull();
        assertThat(slots.slots().getLast()).isEqualTo(SlotView.silent(1));
        assertRefused(call("GET", "/api/v1/tokens/{token}", new Empty(), "slot", "1"), 503, "DEVICE_ERROR");
    }

    @Test
    void createsKeysOfEveryTypeAndRefusesUnknownValues() {

        assertThat(value(make("rsa", null, null, null), Generated.class).publicKey())
                .isNotNull();
        assertThat(value(make("ec", null, null, "P-384"), Generated.class).publicKey())
                .isNotNull();
        assertThat(value(make("aes", "0a", 128, null), Generated.class).publicKey())
                .isNull();
        value(make("generic-secret", null, null, null), Generated.class);
        assertRefused(make("dsa", null, null, null), 400, null);
        assertRefused(make("ec", null, null, "P-522"), 400, null);
        assertRefused(make("aes", "xyz", null, null), 400, null);
        assertRefused(make("aes", null, 129, null), 400, null);
        assertRefused(make("aes", null, -8, null), 400, null);
        assertThat(value(search(null, null, null), ObjectList.class).objects())
                .filteredOn(key -> !"public-key".equals(key.objectClass()))
                .hasSize(4)
                .allMatch(ObjectView::sensitive);
    }

    @Test
    void createsStatefulKeysWithSupportedParameters() {

        value(stateful("hss", "h5/w2+h5/w1"), Generated.class);
        value(stateful("xmss", "XMSSMT-SHA2_20/4_192"), Generated.class);
        assertRefused(stateful("hss", "H7/W2"), 400, null);
        assertRefused(stateful("hss", "H25/W8"), 400, null);
        assertRefused(stateful("xmss", "H5/W2"), 400, null);
    }

    private RouteResult<?> stateful(String type, String parameters) {
        return call(
                "POST",
                TOKEN + "/keys",
                new GenerateRequest(
                        type, type, null, null, null, null, parameters, null, null, null, null, null, null, null),
                "slot",
                "0");
    }

    @Test
    void createsNoKeyWithoutAPin() {
        fixture.credential = TokenCredential.WithoutPin.PUBLIC_ONLY;
        assertRefused(make("aes", null, null, null), 409, "USER_NOT_LOGGED_IN");
    }

    @Test
    void pagesSearchesShowsAndDestroys() {

        for (int i = 0; i < 3; i++) {
            value(make("ec", null, null, null), Generated.class);
        }
        ObjectList first = value(search(null, 4, null), ObjectList.class);
        ObjectList second = value(search(first.next(), 4, null), ObjectList.class);
        assertThat(first.objects()).hasSize(4);
        assertThat(second.objects()).hasSize(2);
        assertThat(second.next()).isNull();
        assertThat(value(search(null, null, "no such label"), ObjectList.class).objects())
                .isEmpty();
        assertRefused(search("!", null, null), 400, null);
        assertRefused(search(Cursor.of("0"), null, null), 400, null);
        assertRefused(search(null, 0, null), 400, null);
        assertRefused(search(null, Cursor.MAX_LIMIT + 1, null), 400, null);

        String object = first.objects().getFirst().object();
        String path = TOKEN + "/objects/{object}";
        assertThat(value(
                                call("GET", path, new io.craton.hsm.ops.api.Empty(), "slot", "0", "object", object),
                                ObjectView.class)
                        .attributes())
                .isNotEmpty();
        value(
                call("DELETE", path, new Deletion.DestroyObjects(null), "slot", "0", "object", object),
                Deletion.Destroyed.class);
        assertRefused(
                call("DELETE", path, new Deletion.DestroyObjects(null), "slot", "0", "object", object),
                404,
                "OBJECT_HANDLE_INVALID");
        assertRefused(call("GET", path, new io.craton.hsm.ops.api.Empty(), "slot", "0", "object", "0"), 404, null);
    }

    @Test
    void listsApplicationsAndSessionsInPagesAndEvicts() {
        for (int i = 0; i < 3; i++) {
            var _ = fixture.logIn(USER_PIN);
        }
        String path = "/api/v1/tokens/{token}/applications";
        SessionApi.Processes first =
                value(call("GET", path, new PageRequest(null, 2), "slot", "0"), SessionApi.Processes.class);
        SessionApi.Processes second =
                value(call("GET", path, new PageRequest(first.next(), 2), "slot", "0"), SessionApi.Processes.class);
        assertThat(first.applications()).hasSize(2);
        assertThat(second.applications()).hasSize(1);
        assertThat(second.next()).isNull();

        String application = first.applications().getFirst().application();
        String sessions = "/api/v1/tokens/{token}/sessions";
        Sessions held = value(
                call("GET", sessions, new SessionPageRequest(application, null, null), "slot", "0"), Sessions.class);
        assertThat(held.sessions()).hasSize(1);
        value(
                call("DELETE", path + "/{application}", new Empty(), "slot", "0", "application", application),
                SessionApi.Evicted.class);
        String other = second.applications().getFirst().application();
        Sessions others =
                value(call("GET", sessions, new SessionPageRequest(other, null, null), "slot", "0"), Sessions.class);
        value(
                call(
                        "DELETE",
                        sessions + "/{session}",
                        new Empty(),
                        "slot",
                        "0",
                        "session",
                        others.sessions().getFirst().session()),
                SessionApi.Evicted.class);
        assertThat(fixture.node.sessions()).isOne();

        assertRefused(
                call("DELETE", path + "/{application}", new Empty(), "slot", "0", "application", "zz"), 404, null);
        assertRefused(call("DELETE", sessions + "/{session}", new Empty(), "slot", "1", "session", "256"), 404, null);
        assertRefused(call("GET", sessions, new SessionPageRequest("zz", null, null), "slot", "0"), 404, null);
        assertRefused(call("GET", path, new PageRequest("zz", null), "slot", "0"), 400, null);
    }

    private RouteResult<?> init(String slot, String pin) {
        return call("POST", "/api/v1/tokens/{token}/init", new InitRequest("token", pin(pin)), "slot", slot);
    }

    private RouteResult<?> userPin(String soPin) {
        return call(
                "PUT", "/api/v1/tokens/{token}/user-pin", new UserPinRequest(pin(soPin), pin(USER_PIN)), "slot", "0");
    }

    private RouteResult<?> open(String pin) {
        fixture.credential = Fixture.userPin(pin);
        return search(null, null, null);
    }

    private RouteResult<?> make(String type, @Nullable String id, @Nullable Integer bits, @Nullable String curve) {
        return call(
                "POST",
                TOKEN + "/keys",
                new GenerateRequest(
                        type, "key " + ++made, id, bits, curve, null, null, null, null, null, null, null, null, null),
                "slot",
                "0");
    }

    private RouteResult<?> search(@Nullable String cursor, @Nullable Integer limit, @Nullable String label) {
        return call(
                "GET", TOKEN + "/objects", new ObjectSearch(label, null, null, null, null, cursor, limit), "slot", "0");
    }

    private RouteResult<?> call(String method, String path, Record request, String... variables) {
        return fixture.call(routes, method, path, request, variables);
    }
}
