package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.console.maintenance.Checklist;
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
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.List;
import java.util.Map;

/** The dashboard and the list of all alerts. A part whose data is unavailable says so; the others are still shown. Thread-safe. */
public final class DashboardPages implements Area {
    private static final List<String> HOURS = List.of("1", "6", "24");
    private static final String DEFAULT_HOURS = "6";

    /** The busiest keys and applications of yesterday and today. */
    private static final Map<String, String> BUSIEST = Map.of("days", "2", "limit", "5");

    /** An alert takes much more room than a row of a table. */
    private static final int ALERTS_PER_PAGE = 8;

    private final RouteCaller api;
    private final PageWriter writer;

    public DashboardPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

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
        Map<String, Object> traffic =
                Map.of("hours", hours, "traffic", read(request, AdminOperation.TRAFFIC_SHOW, Map.of("hours", hours)));
        if (!parameters.part()) {
            Frame frame = writer.frame(request, Section.DASHBOARD, "Dashboard", CommandLines.STATUS);
            return writer.page("dashboard.jte", frame, PageWriter.with(traffic, Map.of("live", live(request))));
        }
        // These parts ask the tokens' leaders, which takes long without a quorum, so the page loads them afterwards.
        return writer.page(
                "trends.jte",
                writer.fragment(request, Section.DASHBOARD),
                PageWriter.with(
                        traffic,
                        Map.of(
                                "usage",
                                api.get(request.caller(), InventoryApi.BUSIEST.operation(), Map.of(), BUSIEST)
                                        .answer()
                                        .map(answer -> Change.read(InventoryApi.BUSIEST, answer)),
                                "slots",
                                read(request, AdminOperation.TOKEN_LIST, Map.of()))));
    }

    private Page checklist(SignedInRequest request) {
        Checklist checklist = new Checklist(
                read(request, AdminOperation.CLUSTER_KEY_PROTECTION_SHOW, Map.of()),
                read(request, AdminOperation.BACKUP_LIST, Map.of()),
                read(request, AdminOperation.APPROVAL_RULE_LIST, Map.of()));
        return writer.page(
                "checklist.jte", writer.fragment(request, Section.DASHBOARD), Map.of("checklist", checklist));
    }

    /** Renders the part of the dashboard that {@link LiveStatus} updates. */
    String live(SignedInRequest request) {
        return switch (api.get(request.caller(), AdminOperation.CLUSTER_SHOW)) {
            case Reply.Answered(JsonNode cluster) ->
                writer.part(
                        "live.jte",
                        Map.of(
                                "frame",
                                writer.fragment(request, Section.DASHBOARD),
                                "cluster",
                                cluster,
                                "alerts",
                                read(request, AdminOperation.ALERT_LIST, Map.of()),
                                "sealed",
                                read(request, AdminOperation.HEALTH_SEALED, Map.of()),
                                "current",
                                read(request, AdminOperation.TRAFFIC_SHOW, Map.of())
                                        .path("current")));
            case Reply.Refused it -> writer.part("away.jte", Map.of("title", it.title(), "detail", it.detail()));
        };
    }

    private Page alerts(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.frame(request, Section.ALERTS, "Alerts", CommandLines.ALERTS);
        return writer.answered(
                api.get(request.caller(), AdminOperation.ALERT_LIST),
                frame,
                value -> writer.page(
                        "alerts.jte",
                        frame,
                        Map.of(
                                "list",
                                Listing.of(
                                        "/alerts", parameters, value.path("alerts"), Map.of(), "", ALERTS_PER_PAGE))));
    }

    private JsonNode read(SignedInRequest request, AdminOperation operation, Map<String, String> query) {
        return api.get(request.caller(), operation, Map.of(), query).answer().orElse(MissingNode.getInstance());
    }
}
