package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.Map;

/** The dashboard. Thread-safe. */
final class DashboardPages implements Area {
    private final PageWriter writer;
    private final LiveStatus status;

    DashboardPages(PageWriter writer, LiveStatus status) {
        this.writer = writer;
        this.status = status;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/", (request, _) -> dashboard(request));
    }

    Page dashboard(SignedInRequest request) {
        Frame frame = writer.frame(request, Section.DASHBOARD, "Dashboard", CommandLines.STATUS);
        return writer.page("dashboard.jte", frame, Map.of("live", live(status.now(request.caller()))));
    }

    /** Renders the part of the dashboard that is updated every second. */
    String live(LiveStatus.Now now) {
        return switch (now.cluster()) {
            case Reply.Answered(JsonNode value) ->
                writer.part(
                        "live.jte",
                        Map.of(
                                "cluster",
                                value,
                                "sealed",
                                now.sealed().orElse(MissingNode.getInstance()),
                                "uses",
                                now.uses()));
            case Reply.Refused it -> writer.part("away.jte", Map.of("title", it.title(), "detail", it.detail()));
        };
    }
}
