package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.KeyFixture;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TokenPagesTest {
    @Test
    void listsAndShowsAToken() throws IOException {
        try (KeyFixture keys = new KeyFixture()) {
            Routes routes = new Routes(keys.api);
            new TokenPages(keys.api, new PageWriter(keys.node(), "test", Assets.load())).addTo(routes);
            SignedInRequest request = new SignedInRequest(new ConsoleSession(keys.caller, "form"), keys.caller);

            assertThat(page(routes, request, "/slots", "0")).contains("href=\"/slots/0\"", "no objects", "ready");
            assertThat(page(routes, request, "/slots/{slot}", "0")).contains("Serial number", "Attended.", "1 open");
        }
    }

    @Test
    void keepsALaterChangeOfThePolicyWhenAnOldFormIsSent() throws IOException {
        try (KeyFixture keys = new KeyFixture()) {
            Routes routes = new Routes(keys.api);
            new TokenPages(keys.api, new PageWriter(keys.node(), "test", Assets.load())).addTo(routes);
            RouteCaller.Caller officer = new RouteCaller.Caller(KeyFixture.SECURITY_OFFICER, "192.0.2.2");
            SignedInRequest request = new SignedInRequest(new ConsoleSession(officer, "form"), officer);

            changePolicy(routes, request, "keyPolicy=compatible&shownAllow=&allow[]=weak-rsa&allow[]=sha1-signing");
            changePolicy(routes, request, "keyPolicy=strict&shownAllow=sha1-signing");

            assertThat(page(routes, request, "/slots/{slot}", "0")).contains("compatible, allows weak-rsa<");
        }
    }

    @Test
    void listsADeletedTokenAndBringsItBack() throws IOException {
        try (KeyFixture keys = new KeyFixture()) {
            Routes routes = new Routes(keys.api);
            new TokenPages(keys.api, new PageWriter(keys.node(), "test", Assets.load())).addTo(routes);
            RouteCaller.Caller officer = new RouteCaller.Caller(KeyFixture.SECURITY_OFFICER, "192.0.2.2");
            SignedInRequest request = new SignedInRequest(new ConsoleSession(officer, "form"), officer);
            String serial = keys.deleteToken();

            assertThat(page(routes, request, "/deleted-tokens", "0")).contains("/slots/0/undelete", serial, "1 key");
            post(routes, request, "undelete", "label=&serial=" + serial);

            assertThat(page(routes, request, "/deleted-tokens", "0")).doesNotContain(serial);
            assertThat(page(routes, request, "/slots/{slot}", "0")).contains(serial, "1 key");
        }
    }

    private static void changePolicy(Routes routes, SignedInRequest request, String fields) {
        post(routes, request, "policy", "shownKeyPolicy=strict&" + fields);
    }

    private static void post(Routes routes, SignedInRequest request, String action, String fields) {
        try (Form form = Form.read(fields.getBytes(StandardCharsets.UTF_8)).orElseThrow()) {
            assertThat(Objects.requireNonNull(routes.forms().get("/slots/{slot}/" + action))
                            .handle(request.with(form), new PageParameters(Map.of("slot", "0"), Map.of(), false)))
                    .isInstanceOf(FormResult.Done.class);
        }
    }

    private static String page(Routes routes, SignedInRequest request, String path, String slot) {
        return Objects.requireNonNull(routes.pages().get(path))
                .render(request, new PageParameters(Map.of("slot", slot), Map.of(), false))
                .html();
    }
}
