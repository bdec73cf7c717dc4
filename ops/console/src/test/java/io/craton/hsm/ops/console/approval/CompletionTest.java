package io.craton.hsm.ops.console.approval;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.audit.MemoryTrail;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.Operator.SecondFactorUse;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.Role;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.NotCached;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompletionTest {
    private static ApprovalEntry entry(
            AdminOperation operation, String request, ApprovalEntry.State state, boolean open) {
        return new ApprovalEntry(
                "a1",
                "ldap:anne",
                operation.id(),
                "",
                null,
                request,
                RequestText.fieldsIn(request),
                1,
                List.of(),
                Instant.EPOCH,
                Instant.MAX,
                open,
                state,
                null,
                null,
                "");
    }

    private static Operator operator(String name) {
        return new Operator(new OperatorId("ldap", name), Set.of(Role.CRYPTO_OFFICER), SecondFactorUse.NOT_REQUIRED);
    }

    @Test
    void asksOnlyForWhatTheClusterHasNotStored() throws IOException {
        String text = "POST /api/v1/tokens/pay+roll/keys/name%3Aa+b%2F/export {\"names\":[\"a"
                + " b\"],\"soPin\":\"(secret)\",\"publicKey\":\""
                + RequestText.CHECKSUM + "sha256:00\"}";

        ApprovedRequest request = ApprovedRequest.of(
                        entry(AdminOperation.KEY_EXPORT, text, ApprovalEntry.State.APPROVED, true), operator("anne"))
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
        assertThat(offered("anne", ApprovalEntry.State.APPROVED, true)).isPresent();
        assertThat(offered("bob", ApprovalEntry.State.APPROVED, true)).isEmpty();
        assertThat(offered("anne", ApprovalEntry.State.APPROVED, false)).isEmpty();
        assertThat(offered("anne", ApprovalEntry.State.PENDING, true)).isEmpty();
    }

    private static Optional<ApprovedRequest> offered(String name, ApprovalEntry.State state, boolean open) {
        String request = "POST /api/v1/operators/break-glass/rotate";
        return ApprovedRequest.of(entry(AdminOperation.BREAK_GLASS_ROTATE, request, state, open), operator(name));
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
