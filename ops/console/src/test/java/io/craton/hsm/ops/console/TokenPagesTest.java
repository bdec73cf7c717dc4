package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.PageRequest;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.route.KeyFixture;
import java.io.IOException;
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

    private static String page(Routes routes, SignedInRequest request, String path, String slot) {
        return Objects.requireNonNull(routes.pages().get(path))
                .render(request, new PageRequest(Map.of("slot", slot), Map.of(), false))
                .html();
    }
}
