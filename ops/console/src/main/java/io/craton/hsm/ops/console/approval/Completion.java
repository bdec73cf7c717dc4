package io.craton.hsm.ops.console.approval;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.page.FormResult;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.operator.ApprovalGate;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Repeats an approved request for its requester. Thread-safe. */
final class Completion {
    private static final String PATH = "/approvals";
    private static final String OPEN = "/slots/{slot}/open";
    private static final String KEY = "/slots/{slot}/keys/{key}";

    /** The forms that keep or show a result which is returned only once. Their fields are those of the request. */
    static final Map<AdminOperation, String> FORMS = Map.of(
            AdminOperation.TOKEN_BACKUP, "/slots/{slot}/backup",
            AdminOperation.KEY_EXPORT, KEY + "/export",
            AdminOperation.KEY_CSR, KEY + "/csr",
            AdminOperation.TRANSFER_EXPORT, KEY + "/transfer",
            AdminOperation.ATTESTATION_KEY_CSR, "/attestation/csr",
            AdminOperation.API_TOKEN_CREATE, "/applications/{name}/api-tokens",
            AdminOperation.ACCESS_KEY_CREATE, "/applications/{name}/access-keys",
            AdminOperation.BREAK_GLASS_ROTATE, "/operators/break-glass/rotate");

    private final RouteCaller api;
    private final Routes routes;

    Completion(RouteCaller api, Routes routes) {
        this.api = api;
        this.routes = routes;
    }

    FormResult complete(SignedInRequest request, PageParameters parameters) {
        Reply<ApprovalEntry> reply =
                api.call(request.caller(), ApprovalApi.SHOW, new Empty(), parameters.pathParam("approval"));
        if (!(reply instanceof Reply.Answered(ApprovalEntry approval))) {
            return FormResult.of(reply, "", PATH);
        }
        return ApprovedRequest.of(approval, request.operator())
                .map(approved ->
                        ApprovalGate.completing(parameters.pathParam("approval"), () -> inToken(request, approved)))
                .orElseGet(() -> new FormResult.Rejected("You cannot complete this request", approval.words(), PATH));
    }

    /** Finds the request's token, and opens it if the form has its PIN. */
    private FormResult inToken(SignedInRequest request, ApprovedRequest approved) {
        Map<String, String> path = new HashMap<>(approved.path());
        String token = path.remove(AdminOperation.TOKEN);
        if (token == null) {
            return repeat(request, approved, path);
        }
        Reply<SlotView> found = api.call(request.caller(), TokenApi.SHOW, new Empty(), token);
        if (!(found instanceof Reply.Answered(SlotView view))) {
            return FormResult.of(found, "", PATH);
        }
        String slot = Integer.toString(view.slot());
        path.put("slot", slot);
        if (approved.needsOpenToken() && request.form().has("pin")) {
            FormResult opened = submit(OPEN, request, Map.of("slot", slot));
            if (!(opened instanceof FormResult.Done done && done.notice().good())) {
                return opened;
            }
        }
        return repeat(request, approved, path);
    }

    private FormResult repeat(SignedInRequest request, ApprovedRequest approved, Map<String, String> path) {
        AdminOperation operation = approved.operation();
        String form = FORMS.get(operation);
        if (form != null) {
            approved.fields().forEach((name, value) -> request.form().set(name, value.toString()));
            return submit(form, request, path);
        }
        RouteCaller.Caller caller = request.callerIn(path.getOrDefault("slot", ""));
        Reply<?> reply = api.submit(caller, operation, path, approved.body(request.form()));
        return FormResult.of(reply, "Request completed.", PATH);
    }

    private FormResult submit(String form, SignedInRequest request, Map<String, String> path) {
        return Objects.requireNonNull(routes.forms().get(form), form)
                .handle(request, new PageParameters(path, Map.of(), false));
    }
}
