package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Map;

/** The page of approval requests. Thread-safe. */
final class ApprovalPages implements Area {
    private final RouteCaller api;
    private final PageWriter writer;

    ApprovalPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/approvals", (request, _) -> approvals(request));
        routes.change(Change.of("/approvals/{approval}/approve", AdminOperation.APPROVAL_APPROVE, "/approvals", ""));
        routes.change(Change.of("/approvals/{approval}/deny", AdminOperation.APPROVAL_DENY, "/approvals", ""));
    }

    Page approvals(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.APPROVALS, "Approvals", CommandLines.APPROVALS);
        return writer.answered(
                api.get(request.caller(), AdminOperation.APPROVAL_LIST, Map.of(), Map.of()),
                frame,
                found -> writer.page("approvals.jte", frame, Map.of("approvals", found.path("approvals"))));
    }
}
