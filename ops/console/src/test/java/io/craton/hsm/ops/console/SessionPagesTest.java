package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.api.application.SessionApi;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SessionPagesTest {

    @Test
    void keepsTheChosenPageSizeForTheSessionsOfAProcess() throws IOException {
        SessionApi.Session session = new SessionApi.Session("7", "web", null, null, false, null);
        Route<?, ?> list = Route.of(
                SessionApi.LIST,
                call -> new SessionApi.Sessions(
                        Collections.nCopies(
                                Objects.requireNonNull(call.request().limit()), session),
                        "more"));
        RouteCaller api = new RouteCaller(List.of(list), new MemoryTrail().operators());
        RouteCaller.Caller caller = new RouteCaller.Caller(
                new Operator(new OperatorId("ldap", "anne"), Set.of(Role.values()), SecondFactorUse.NOT_REQUIRED),
                "192.0.2.1");

        String page = new SessionPages(api, new PageWriter(new FakeNode(), "test", Assets.load()))
                .sessions(
                        new SignedInRequest(new ConsoleSession(caller, "form"), caller),
                        new PageParameters(Map.of(), Map.of("process", "web", "size", "50"), false))
                .html();

        assertThat(page).contains("100 per page", "unknown", "no indicator", "cursor=more&amp;process=web&amp;size=50");
        assertThat(page.split("<code>7</code>", -1)).hasSize(51);
    }
}
