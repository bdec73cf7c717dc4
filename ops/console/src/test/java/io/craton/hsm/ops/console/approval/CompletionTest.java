package io.craton.hsm.ops.console.approval;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.NotCached;
import io.craton.hsm.ops.config.NodeFiles;
import io.craton.hsm.ops.console.Areas;
import io.craton.hsm.ops.console.DashboardPages;
import io.craton.hsm.ops.console.page.Assets;
import io.craton.hsm.ops.console.page.Form;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.rest.Api;
import io.craton.hsm.ops.route.FakeNode;
import io.craton.hsm.ops.route.RequestText;
import io.craton.hsm.ops.route.Route;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {
    private static ObjectNode approved(AdminOperation operation, String request) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("open", true)
                .put("state", "approved")
                .put("operator", "ldap:anne")
                .put("operation", operation.id())
                .put("request", request);
    }

    private static Operator operator(String name) {
        return new Operator(new OperatorId("ldap", name), Set.of(Role.CRYPTO_OFFICER), SecondFactorUse.NOT_REQUIRED);
    }

    @Test
    void asksOnlyForWhatTheClusterHasNotStored() throws IOException {
        String text = "POST /api/v1/tokens/pay+roll/keys/name%3Aa+b%2F/export {\"names\":[\"a"
                + " b\"],\"soPin\":\"(secret)\",\"publicKey\":\""
                + RequestText.CHECKSUM + "sha256:00\"}";

        ApprovedRequest request = ApprovedRequest.of(approved(AdminOperation.KEY_EXPORT, text), operator("anne"))
                .orElseThrow();

        assertThat(request.path()).isEqualTo(Map.of("token", "pay roll", "key", "name:a b/"));
        assertThat(request.inputs())
                .map(it -> it.label() + ": " + it.type())
                .containsExactly("SO PIN: password", "Public key: pem");
        try (Form form = Form.read("soPin=1%222&publicKey=k&names=forged".getBytes(StandardCharsets.UTF_8))
                .orElseThrow()) {
            assertThat(new ObjectMapper().readTree(request.body(form)))
                    .hasToString("{\"names\":[\"a b\"],\"soPin\":\"1\\\"2\",\"publicKey\":\"k\"}");
        }
    }

    @Test
    void isOfferedOnlyToTheRequesterOfAnOpenApprovedRequest() {
        ObjectNode entry = approved(AdminOperation.BREAK_GLASS_ROTATE, "POST /api/v1/operators/break-glass/rotate");

        assertThat(ApprovedRequest.of(entry, operator("anne"))).isPresent();
        assertThat(ApprovedRequest.of(entry, operator("bob"))).isEmpty();
        assertThat(ApprovedRequest.of(entry.deepCopy().put("open", false), operator("anne")))
                .isEmpty();
        assertThat(ApprovedRequest.of(entry.put("state", "pending"), operator("anne")))
                .isEmpty();
    }

    @Test
    void everyResultThatIsReturnedOnceHasAFormThatShowsIt(@TempDir Path directory) throws Exception {
        List<Route<?, ?>> all =
                Api.routes(new NodeFiles(directory).load(), new FakeNode(), () -> new Route.Text("", ""), "test");
        RouteCaller api = new RouteCaller(all, new MemoryTrail().operators());
        PageWriter writer = new PageWriter(new FakeNode(), "test", Assets.load());

        assertThat(Areas.routes(api, writer, new DashboardPages(api, writer))
                        .forms()
                        .keySet())
                .containsAll(Completion.FORMS.values());
        assertThat(all.stream()
                        .filter(route -> NotCached.class.isAssignableFrom(route.response()))
                        .map(Route::operation)
                        .filter(AdminOperation::supportsApproval))
                .isSubsetOf(Completion.FORMS.keySet());
    }
}
