package io.craton.hsm.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.Role;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.ConsoleSession;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.KeyFixture;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SearchPagesTest {
    private final KeyFixture keys = new KeyFixture();

    @AfterEach
    void close() {
        keys.close();
    }

    @Test
    void linksToAKeyOnlyForRolesThatMayOpenIt() throws IOException {
        String key = keys.generate("ec", "<b>web");

        assertThat(search(Role.CRYPTO_OFFICER, "<b>W"))
                .contains("/slots/0/keys/" + key, "EC P-256 in token demo")
                .doesNotContain("<b>");
        assertThat(search(Role.AUDITOR, "web"))
                .contains("/slots/0\">&lt;b&gt;web")
                .doesNotContain("/keys/" + key);
    }

    @Test
    void saysWhatItCouldNotSearch() throws IOException {
        assertThat(search(Role.CRYPTO_OFFICER, "web"))
                .containsSubsequence(
                        "no answer from the token in slot 1", "Not searched. ", "your roles do not allow it")
                .doesNotContain("No match");
    }

    private String search(Role role, String text) throws IOException {
        Operator operator = new Operator(keys.caller.operator().id(), Set.of(role), SecondFactorUse.NOT_REQUIRED);
        RouteCaller.Caller caller = new RouteCaller.Caller(operator, "192.0.2.1");
        return new SearchPages(keys.api, new PageWriter(keys.node(), "test", Assets.load()))
                .search(
                        new SignedInRequest(new ConsoleSession(caller, "form"), caller),
                        new PageParameters(Map.of(), Map.of("q", text), false))
                .html();
    }
}
