package io.craton.hsm.ops.console.approval;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The page of approval requests. Thread-safe. */
public record ApprovalPages(RouteCaller api, PageWriter writer) implements Area {
    /** On a phone, a request takes a third of the screen. */
    private static final int PAGE_SIZE = 6;

    @Override
    public void addTo(Routes routes) {
        routes.page("/approvals", this::approvals);
        routes.form("/approvals/{approval}/complete", new Completion(api, routes)::complete);
        routes.change(Change.of("/approvals/{approval}/approve", ApprovalApi.APPROVE, "/approvals", ""));
        routes.change(Change.of("/approvals/{approval}/deny", ApprovalApi.DENY, "/approvals", ""));
    }

    private Page approvals(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.APPROVALS, "Approvals", CommandLines.APPROVALS);
        boolean closed = parameters.queryParam("show").filter("closed"::equals).isPresent();
        ApprovalApi.Approvals found = writer.require(api.call(request.caller(), ApprovalApi.LIST, new Empty()), frame);
        List<ApprovalEntry> shown = found.approvals().stream()
                .filter(approval -> approval.open() != closed)
                .sorted(Comparator.comparing(ApprovalEntry::askedAt).reversed())
                .toList();
        Listing<ApprovalEntry> list = Listing.unsorted("/approvals", parameters, shown, PAGE_SIZE);
        return writer.page(
                "approvals.jte", frame, Map.of("closed", closed, "approvable", found.approvable(), "approvals", list));
    }
}
