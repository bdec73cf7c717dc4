package io.craton.hsm.ops.console;

import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Format;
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
                        200,
                        new String(RouteCaller.json(counts(request)), StandardCharsets.UTF_8),
                        "application/json",
                        ""));
    }

    /** By the path of their section. */
    private Map<String, Count> counts(SignedInRequest request) {
        Map<String, Count> counts = new HashMap<>();
        read(request, ClusterApi.ALERTS).ifPresent(found -> {
            counts.put(
                    Section.ALERTS.path(), new Count(found.alerts().size(), "active", Format.tone(found.severity())));
        });
        read(request, ApprovalApi.LIST).ifPresent(found -> {
            long open = found.approvals().stream().filter(ApprovalEntry::open).count();
            counts.put(Section.APPROVALS.path(), new Count(open, "open", ""));
        });
        return counts;
    }

    /** A refused request would leave an audit record with every poll. */
    private <R extends Record> Optional<R> read(SignedInRequest request, Endpoint<Empty, R> endpoint) {
        return request.may(endpoint.operation())
                ? api.call(request.caller(), endpoint, new Empty()).answer()
                : Optional.empty();
    }
}
