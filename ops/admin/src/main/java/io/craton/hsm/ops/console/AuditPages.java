package io.craton.hsm.ops.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.console.Frame.Section;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.http.RouteCaller.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The audit page: this node's records and the integrity status of all nodes' logs. Thread-safe. */
final class AuditPages implements Area {
    /** Query parameter that makes the page poll for new records. */
    static final String FOLLOW = "follow";

    private static final List<String> SEARCH = List.of("actor", "operation", "object", "result");
    private static final List<String> TIMES = List.of("since", "until");

    private final RouteCaller api;
    private final PageWriter writer;

    AuditPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/audit", this::audit);
    }

    Page audit(SignedInRequest request, PageRequest parameters) {
        Frame frame = writer.frame(request, Section.AUDIT, "Audit", CommandLines.AUDIT);
        Map<String, String> shown = new HashMap<>();
        SEARCH.forEach(name -> parameters.queryParam(name).ifPresent(value -> shown.put(name, value)));
        Map<String, String> query = new HashMap<>(shown);
        query.put("limit", TokenPages.LIMIT);
        parameters.queryParam("cursor").ifPresent(cursor -> query.put("cursor", cursor));
        for (String name : TIMES) {
            parameters.queryParam(name).ifPresent(value -> {
                shown.put(name, value);
                query.put(name, instant(value));
            });
        }
        boolean follows = parameters.queryParam(FOLLOW).isPresent();
        return writer.answered(
                api.get(request.caller(), AdminOperation.AUDIT_SEARCH, Map.of(), query),
                frame,
                found -> writer.page(
                        parameters.part() ? "audit-rows.jte" : "audit.jte",
                        frame,
                        parameters.part()
                                ? Map.of("found", found, "query", shown)
                                : Map.of("found", found, "query", shown, "follows", follows, "tree", tree(request))));
    }

    /** Returns a missing node if the tree is unavailable, for example without a quorum. The records are still shown. */
    private JsonNode tree(SignedInRequest request) {
        Reply reply = api.get(request.caller(), AdminOperation.AUDIT_STATUS, Map.of(), Map.of());
        return reply.answer().orElse(MissingNode.getInstance());
    }

    /**
     * Browsers send the time without a zone and omit the seconds if they are zero. The page labels the fields as UTC.
     */
    private static String instant(String time) {
        return time.matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d") ? time + ":00Z" : time + "Z";
    }
}
