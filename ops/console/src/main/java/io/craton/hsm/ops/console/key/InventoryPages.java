package io.craton.hsm.ops.console.key;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.formats.inventory.Cbom;
import io.craton.hsm.formats.inventory.InventoryReport;
import io.craton.hsm.formats.inventory.InventoryRule;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageRequest;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Cursor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The key inventory, and its downloads. Thread-safe. */
public final class InventoryPages implements Area {
    /** A page reads the inventory into memory, with at most this many requests. The command line has no limit. */
    private static final int MAX_REQUESTS = 20;

    /** Leaves room for the findings above the list. */
    private static final int PAGE_SIZE = 8;

    private final RouteCaller api;
    private final PageWriter writer;

    public InventoryPages(RouteCaller api, PageWriter writer) {
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/inventory", this::inventory);
    }

    private Page inventory(SignedInRequest request, PageRequest parameters) {
        Map<String, String> query = new HashMap<>(Map.of("limit", Integer.toString(Cursor.MAX_LIMIT)));
        Optional<String> policy = parameters
                .queryParam("policy")
                .filter(it -> Stream.of(InventoryRule.Policy.values())
                        .anyMatch(known -> known.id().equals(it)));
        policy.ifPresent(it -> query.put("policies", it));
        Frame frame = writer.frame(
                request,
                Frame.Section.INVENTORY,
                "Key inventory",
                "craton-admin key inventory"
                        + policy.map(it -> " --policy " + it).orElse(""));
        return writer.answered(
                api.get(request.caller(), AdminOperation.KEY_INVENTORY, Map.of(), query), frame, first -> {
                    InventoryReport report = whole(first, request, query);
                    return switch (parameters.queryParam("format").orElse("")) {
                        case "cbom" ->
                            Page.download(
                                    "cbom.json",
                                    Cbom.CONTENT_TYPE,
                                    Cbom.of(report).toPrettyString());
                        case "json" ->
                            Page.download(
                                    "key-inventory.json",
                                    "application/json",
                                    report.document().toPrettyString());
                        default ->
                            writer.page(
                                    "inventory.jte",
                                    frame,
                                    Map.of(
                                            "report",
                                            report,
                                            "policy",
                                            policy.orElse(""),
                                            "list",
                                            listing(report, parameters)));
                    };
                });
    }

    /** If a request fails, the report says that it is incomplete. */
    private InventoryReport whole(JsonNode first, SignedInRequest request, Map<String, String> query) {
        InventoryReport report = new InventoryReport(first);
        for (int requests = 1; requests < MAX_REQUESTS && report.next().isPresent(); requests++) {
            query.put("cursor", report.next().get());
            Optional<JsonNode> page = api.get(request.caller(), AdminOperation.KEY_INVENTORY, Map.of(), query)
                    .answer();
            if (page.isEmpty()) {
                break;
            }
            report.add(page.get());
        }
        return report;
    }

    private static Listing<JsonNode> listing(InventoryReport report, PageRequest parameters) {
        Optional<String> finding = parameters.queryParam("finding");
        return Listing.of(
                "/inventory",
                parameters,
                report.keys().stream()
                        .filter(key -> finding.isEmpty() || InventoryReport.has(key, finding.get()))
                        .toList(),
                Map.of(
                        "label",
                        Listing.byText("label"),
                        "algorithm",
                        Listing.byText("algorithm"),
                        "state",
                        Listing.byText("state"),
                        "age",
                        Listing.byNumber("ageDays"),
                        "last-used",
                        Listing.byText("lastUsedAt")),
                "",
                PAGE_SIZE);
    }
}
