package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The numbers in the navigation. The script loads them, so that no page waits for a quorum. Thread-safe. */
record NavigationCounts(RouteCaller api) implements Area {
    /** @param words follow the number for screen readers */
    record Count(long number, String words, String tone) {}

    @Override
    public void addTo(Routes routes) {
        routes.page(
                "/counts",
                (request, _) -> new Page(
                        200, new String(Change.json(counts(request)), StandardCharsets.UTF_8), "application/json", ""));
    }

    /** By the path of their section. */
    private Map<String, Count> counts(SignedInRequest request) {
        Map<String, Count> counts = new HashMap<>();
        read(request, AdminOperation.ALERT_LIST).ifPresent(found -> {
            String tone = found.path("severity").asText().equals("critical") ? "bad" : "warn";
            counts.put(Section.ALERTS.path(), new Count(found.path("alerts").size(), "active", tone));
        });
        read(request, AdminOperation.APPROVAL_LIST).ifPresent(found -> {
            long open = found.path("approvals")
                    .valueStream()
                    .filter(it -> it.path("open").asBoolean())
                    .count();
            counts.put(Section.APPROVALS.path(), new Count(open, "open", ""));
        });
        return counts;
    }

    /** A refused request would leave an audit record with every poll. */
    private Optional<JsonNode> read(SignedInRequest request, AdminOperation operation) {
        return request.may(operation) ? api.get(request.caller(), operation).answer() : Optional.empty();
    }
}
