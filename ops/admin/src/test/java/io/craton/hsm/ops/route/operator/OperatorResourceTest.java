package io.craton.hsm.ops.route.operator;

import static io.craton.hsm.ops.route.Fixture.assertRefused;
import static io.craton.hsm.ops.route.Fixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.auth.SessionToken;
import io.craton.hsm.auth.state.SessionTimeouts;
import io.craton.hsm.auth.state.SignInCommand;
import io.craton.hsm.auth.state.SignInLimits;
import io.craton.hsm.core.Octets;
import io.craton.hsm.crypto.seal.ClusterKey;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.PageRequest;
import io.craton.hsm.ops.api.operator.ActionResult;
import io.craton.hsm.ops.api.operator.OperatorApi.OperatorName;
import io.craton.hsm.ops.api.operator.OperatorApi.Operators;
import io.craton.hsm.ops.api.operator.OperatorEntry;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderApi.Providers;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.operators.MemorySettings;
import io.craton.hsm.ops.operators.OperatorSettingsService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import io.craton.hsm.ops.route.Fixture;
import io.craton.hsm.ops.route.LocalOperators;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorResourceTest {
    private static final OperatorId ANNE = new OperatorId("ldap", "anne");

    @TempDir
    Path directory;

    private final LocalOperators state = new LocalOperators();
    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);
    private final Fixture fixture = new Fixture();
    private OperatorSignInService service;
    private List<Route<?, ?>> routes;

    @BeforeEach
    void open() throws Exception {
        NodeConfiguration configuration = new NodeFiles(directory).load();
        Files.createDirectories(configuration.node().dataDirectory());
        OperatorSettingsService settings =
                new OperatorSettingsService(configuration, key, new MemoryTrail().operators());
        service = OperatorSignInService.open(
                configuration, settings, new MemorySettings(), state, key, new MemoryTrail().operators());
        fixture.settings = settings;
        fixture.signIn = service;
        routes = Stream.of(
                        new OperatorResource(fixture).routes(), new ProviderResource(configuration, fixture).routes())
                .flatMap(List::stream)
                .toList();
    }

    @AfterEach
    void close() {
        service.close();
        fixture.close();
        key.close();
    }

    @Test
    void showsAnOperatorsSessionsWithoutTheirTokens() {
        Octets token = signIn(ANNE);
        OperatorEntry anne = list(null, null).operators().getFirst();
        assertThat(anne.name()).isEqualTo("anne");
        assertThat(anne.lockedUntil()).isNull();
        OperatorEntry.Session session = anne.sessions().getFirst();
        assertThat(session.roles()).containsExactly("viewer");
        assertThat(session.source()).isEqualTo("192.0.2.7");
        assertThat(session.endsAt()).isAfter(session.openedAt());
        assertThat(anne.toString()).doesNotContain(token.toHex());
    }

    @Test
    void pagesThroughOperatorsToTheEnd() {
        signIn(ANNE);
        signIn(new OperatorId("ldap", "ü: bert"));
        signIn(new OperatorId("ldap", "x".repeat(OperatorId.MAX_NAME_BYTES)));
        signIn(new OperatorId("ldap", "y".repeat(OperatorId.MAX_NAME_BYTES)));
        Operators first = list(null, 1);
        Operators second = list(first.next(), 2);
        Operators last = list(second.next(), 10);
        assertThat(Stream.of(first, second, last).flatMap(page -> page.operators().stream()))
                .hasSize(4)
                .doesNotHaveDuplicates();
        assertThat(last.next()).isNull();
        assertRefused(call("GET", "", new PageRequest("no cursor", null)), 400, null);
        assertRefused(call("GET", "", new PageRequest(null, 1_001)), 400, null);
    }

    @Test
    void unlocksANameAndReportsWhenThereWasNothingToUnlock() {
        for (int i = 0; i < SignInLimits.MAX_NAME_FAILURES; i++) {
            var _ = state.submit(new SignInCommand.CountAttempt(
                    System.currentTimeMillis() + i * SignInLimits.MAX_BACK_OFF_MILLIS,
                    Optional.of(ANNE),
                    "192.0.2." + i));
        }
        assertThat(list(null, null).operators().getFirst().lockedUntil()).isNotNull();
        assertThat(act("unlock").changed()).isTrue();
        assertThat(act("unlock").changed()).isFalse();
        assertThat(list(null, null).operators()).isEmpty();
    }

    @Test
    void resetsASecondFactor() {
        enrol();
        assertThat(list(null, null).operators().getFirst().secondFactor()).isTrue();
        assertThat(act("reset-second-factor").changed()).isTrue();
        assertThat(list(null, null).operators()).isEmpty();
    }

    @Test
    void endsSessions() {
        signIn(ANNE);
        assertThat(act("end-sessions").changed()).isTrue();
        assertThat(act("end-sessions").changed()).isFalse();
    }

    @Test
    void refusesInvalidIdentities() {
        for (OperatorName nobody : List.of(
                new OperatorName("LDAP", "anne"), new OperatorName("ldap", ""), new OperatorName("ldap", "a\n"))) {
            assertRefused(call("POST", "/unlock", nobody), 400, null);
        }
    }

    @Test
    void reportsWhyTheStateIsUnavailable() {
        state.away = true;
        assertThat(Fixture.reason(call("POST", "/end-sessions", new OperatorName("ldap", "anne"))))
                .isEqualTo("The request failed: " + LocalOperators.CAUSE + ".");
        assertRefused(call("GET", "", new PageRequest(null, null)), 503, null);
        assertRefused(call("POST", "/end-sessions", new OperatorName("ldap", "anne")), 503, null);
        assertRefused(
                call("POST", "/providers/{provider}/test", new ProviderApi.TestRequest(null), "provider", "local"),
                503,
                null);
    }

    @Test
    void namesTheBreakGlassAccountAmongTheProvidersAndTriesIt() {
        Providers found = value(call("GET", "/providers", new Empty()), Providers.class);
        assertThat(found.providers().getLast().groups().getFirst().roles())
                .containsExactly("security-officer", "cluster-admin");
        ProviderApi.TestResult check = value(
                call("POST", "/providers/{provider}/test", new ProviderApi.TestRequest(null), "provider", "local"),
                ProviderApi.TestResult.class);
        assertThat(check.ok()).isFalse();
        assertThat(check.words()).isEqualTo("There is no break-glass account.");
        assertRefused(
                call("POST", "/providers/{provider}/test", new ProviderApi.TestRequest(null), "provider", "none"),
                404,
                null);
        assertRefused(
                call("POST", "/providers/{provider}/test", new ProviderApi.TestRequest("anne"), "provider", "local"),
                404,
                null);
    }

    private Octets signIn(OperatorId id) {
        Octets token = token();
        var _ = state.submit(new SignInCommand.OpenSession(
                System.currentTimeMillis(),
                token,
                new Operator(id, Set.of(Role.VIEWER), SecondFactorUse.NOT_REQUIRED),
                "192.0.2.7",
                Optional.empty(),
                SessionTimeouts.DEFAULT));
        return token;
    }

    private void enrol() {
        long now = System.currentTimeMillis();
        Octets pending = token();
        for (SignInCommand step : List.of(
                new SignInCommand.StartSignIn(now, pending, ANNE, Set.of(Role.OPERATOR), "192.0.2.7", Optional.empty()),
                new SignInCommand.PrepareEnrolment(now, pending, Octets.wrap(new byte[] {1})),
                new SignInCommand.FinishSignIn(now, pending, 1, token(), SessionTimeouts.DEFAULT))) {
            var _ = state.submit(step);
        }
    }

    private static Octets token() {
        try (SessionToken token = SessionToken.random(new SecureRandom())) {
            return token.hash();
        }
    }

    private Operators list(@Nullable String cursor, @Nullable Integer limit) {
        return value(call("GET", "", new PageRequest(cursor, limit)), Operators.class);
    }

    private ActionResult act(String act) {
        return value(call("POST", "/" + act, new OperatorName("ldap", "anne")), ActionResult.class);
    }

    private RouteResult<?> call(String method, String path, Record request, String... variables) {
        return fixture.call(routes, method, "/api/v1/operators" + path, request, variables);
    }
}
