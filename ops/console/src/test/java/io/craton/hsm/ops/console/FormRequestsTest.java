package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.application.ApplicationApi;
import io.craton.hsm.ops.api.application.ApplicationApi.LimitSettings;
import io.craton.hsm.ops.api.operator.ProviderApi;
import io.craton.hsm.ops.api.operator.ProviderSettings;
import io.craton.hsm.ops.api.operator.RoleApi;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The requests that the API receives for forms whose fields differ from those of the request. */
class FormRequestsTest {
    @Test
    void sendsTheLimitsOfAnApplicationAndRemovesEmptyOnes() throws IOException {
        String fields =
                "description=Shop&shownInterfaces=vault&interfaces[]=vault&signaturesPerSecond=50&connections=&sessions=x";

        assertThat(received(ApplicationApi.SET, "/applications/{name}/settings", fields))
                .containsExactly(new ApplicationApi.ApplicationChange(
                        "Shop", null, null, null, new LimitSettings(50, 0, 0, -1, 0), null, null));
        assertThat(received(
                        ApplicationApi.SET,
                        "/applications/{name}/settings",
                        fields + "&shownSelfRenewal=true&selfRenewal=false"))
                .extracting(ApplicationApi.ApplicationChange::selfRenewal)
                .containsExactly(false);
    }

    @Test
    void limitsGrantedRolesToTheTokenThatTheFormNames() throws IOException {
        String field = Files.readString(Path.of("src/main/jte/operator-roles.jte"))
                .replaceFirst("(?s).*\"Only in token\",\\s+name = \"([^\"]+)\".*", "$1");
        String fields = "provider=corp&type=group&assignee=shop&roles[]=viewer&" + field + "=";

        assertThat(received(RoleApi.GRANT, "/operators/roles/grant", fields + "payments"))
                .containsExactly(new RoleApi.Assignment("corp", "shop", null, List.of("viewer"), List.of("payments")));
        assertThat(received(RoleApi.GRANT, "/operators/roles/grant", fields))
                .containsExactly(new RoleApi.Assignment("corp", "shop", null, List.of("viewer"), null));
    }

    @Test
    void neverWidensRolesToAllTokens() throws IOException {
        String fields = "provider=corp&type=group&assignee=shop&roles[]=viewer&";

        assertThat(received(RoleApi.REVOKE, "/operators/roles/revoke", fields + "limited=true"))
                .singleElement()
                .returns(List.of(), RoleApi.Assignment::tokens);
        assertThat(received(RoleApi.GRANT, "/operators/roles/grant", fields + "tokens[]=+"))
                .singleElement()
                .returns(List.of(" "), RoleApi.Assignment::tokens);
    }

    @Test
    void clearsTheScopesOfAProviderAndKeepsOtherEmptySettings() throws IOException {
        String fields = "provider=idp&skipTest=true&issuer=&scopes=&scopes-clears=&answerSeconds=08";

        assertThat(received(ProviderApi.SET, "/operators/providers/save", fields))
                .singleElement()
                .returns("", ProviderSettings::scopes)
                .returns(null, ProviderSettings::issuer)
                .returns(8, ProviderSettings::answerSeconds);
    }

    @Test
    void refusesATextThatIsTooLongForTheApi() throws IOException {
        assertThat(received(
                        ApplicationApi.SET,
                        "/applications/{name}/settings",
                        "description=" + "x".repeat(16 * 1024 + 1)))
                .isEmpty();
    }

    private static <Q extends Record, R extends Record> List<Q> received(
            Endpoint<Q, R> endpoint, String path, String fields) throws IOException {
        List<Q> received = new ArrayList<>();
        Route<Q, R> route = Route.of(endpoint, call -> {
            received.add(call.request());
            throw Refusal.conflict("Only the request matters.");
        });
        RouteCaller api = new RouteCaller(List.of(route), new MemoryTrail().operators());
        PageWriter writer = new PageWriter(new FakeNode(), "test", Assets.load());
        Routes routes = Areas.routes(api, writer, new DashboardPages(api, writer));
        RouteCaller.Caller caller = new RouteCaller.Caller(
                new Operator(new OperatorId("ldap", "anne"), Set.of(Role.values()), SecondFactorUse.NOT_REQUIRED),
                "192.0.2.1");
        SignedInRequest request = new SignedInRequest(new ConsoleSession(caller, "form"), caller);
        try (Form form = Form.read(fields.getBytes(StandardCharsets.UTF_8)).orElseThrow()) {
            Objects.requireNonNull(routes.forms().get(path))
                    .handle(request.with(form), new PageParameters(Map.of("name", "shop"), Map.of(), false));
        }
        return received;
    }
}
