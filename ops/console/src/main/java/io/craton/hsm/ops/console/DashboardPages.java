package io.craton.hsm.ops.console;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.backup.BackupApi;
import io.craton.hsm.ops.api.cluster.AlertView;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.TrafficView;
import io.craton.hsm.ops.api.cluster.ClusterKeyApi;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.Health;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.UsageView;
import io.craton.hsm.ops.api.operator.ApprovalRuleApi;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.maintenance.Checklist;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The dashboard and the list of all alerts. A part whose data is unavailable says so; the others are still shown. Thread-safe. */
public record DashboardPages(RouteCaller api, PageWriter writer) implements Area {
    private static final List<String> HOURS = List.of("1", "6", "24");
    private static final String DEFAULT_HOURS = "6";

    /** The busiest keys and applications of yesterday and today. */
    private static final InventoryApi.UsageRequest BUSIEST = new InventoryApi.UsageRequest(2, 5);

    /** An alert takes much more room than a row of a table. */
    private static final int ALERTS_PER_PAGE = 8;

    @Override
    public void addTo(Routes routes) {
        routes.page("/", this::dashboard);
        routes.page("/alerts", this::alerts);
    }

    private Page dashboard(SignedInRequest request, PageParameters parameters) {
        if (!request.may(AdminOperation.CLUSTER_SHOW)) {
            return writer.page(
                    "team.jte",
                    writer.frame(request, Section.DASHBOARD, "Your team", "craton-admin token list"),
                    Map.of());
        }
        if (parameters.part() && parameters.queryParam("checklist").isPresent()) {
            return checklist(request);
        }
        String hours = parameters.queryParam("hours").filter(HOURS::contains).orElse(DEFAULT_HOURS);
        Map<String, Object> traffic = Map.of("hours", hours, "traffic", traffic(request, Integer.parseInt(hours)));
        if (!parameters.part()) {
            Frame frame = writer.frame(request, Section.DASHBOARD, "Dashboard", CommandLines.STATUS);
            return writer.page("dashboard.jte", frame, PageWriter.with(traffic, Map.of("live", live(request))));
        }
        // These parts ask the tokens' leaders, which takes long without a quorum, so the page loads them afterwards.
        Optional<UsageView> usage =
                api.call(request.caller(), InventoryApi.BUSIEST, BUSIEST).answer();
        return writer.page(
                "trends.jte",
                writer.fragment(request, Section.DASHBOARD),
                PageWriter.with(traffic, Map.of("usage", usage, "slots", read(request, TokenApi.LIST))));
    }

    /** Empty if all steps are done, and during an outage, when the alerts matter more. */
    private Page checklist(SignedInRequest request) {
        return read(request, ClusterKeyApi.PROTECTION_SHOW)
                .flatMap(protection -> read(request, BackupApi.LIST)
                        .flatMap(backups -> read(request, ApprovalRuleApi.LIST)
                                .map(rules -> new Checklist(protection, backups, rules.secondApprover()))))
                .filter(checklist -> checklist.done() < Checklist.STEPS)
                .map(checklist -> writer.page(
                        "checklist.jte", writer.fragment(request, Section.DASHBOARD), Map.of("checklist", checklist)))
                .orElseGet(() -> new Page(200, ""));
    }

    /** Renders the part of the dashboard that {@link LiveStatus} updates. */
    String live(SignedInRequest request) {
        return switch (api.call(request.caller(), ClusterApi.SHOW, new Empty())) {
            case Reply.Answered(ClusterView cluster) ->
                writer.part(
                        "live.jte",
                        Map.of(
                                "frame", writer.fragment(request, Section.DASHBOARD),
                                "cluster", cluster,
                                "alerts", read(request, ClusterApi.ALERTS),
                                "sealed", read(request, Health.endpoint(AdminOperation.HEALTH_SEALED)),
                                "traffic", traffic(request, 1).map(TrafficView::current)));
            case Reply.Unanswered<ClusterView> it ->
                writer.part("status-unavailable.jte", Map.of("title", it.title(), "detail", it.detail()));
        };
    }

    private Page alerts(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.ALERTS, "Alerts", CommandLines.ALERTS);
        ClusterApi.Alerts found = writer.require(api.call(request.caller(), ClusterApi.ALERTS, new Empty()), frame);
        Listing<AlertView> list = Listing.unsorted("/alerts", parameters, found.alerts(), ALERTS_PER_PAGE);
        return writer.page("alerts.jte", frame, Map.of("list", list));
    }

    private Optional<TrafficView> traffic(SignedInRequest request, int hours) {
        return api.call(request.caller(), ClusterApi.TRAFFIC, new ClusterApi.TrafficQuery(hours))
                .answer();
    }

    private <R extends Record> Optional<R> read(SignedInRequest request, Endpoint<Empty, R> endpoint) {
        return api.call(request.caller(), endpoint, new Empty()).answer();
    }
}
