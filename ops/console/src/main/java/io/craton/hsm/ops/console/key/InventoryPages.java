package io.craton.hsm.ops.console.key;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.craton.hsm.formats.inventory.InventoryRule;
import io.craton.hsm.ops.api.inventory.Cbom;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.api.inventory.InventoryPage.InventoryKey;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Change;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageRequest;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Cursor;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The key inventory, and its downloads. Thread-safe. */
public final class InventoryPages implements Area {
    /** A page reads the inventory into memory, with at most this many requests. The command line has no limit. */
    private static final int MAX_REQUESTS = 20;

    /** No further request begins after this time. */
    private static final Duration MAX_TIME = Duration.ofSeconds(3);

    /** Leaves room for the findings above the list. */
    private static final int PAGE_SIZE = 8;

    private static final ObjectMapper JSON = new ObjectMapper();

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
        Optional<String> slot = parameters.queryParam("slot").filter(it -> it.matches("\\d{1,3}"));
        slot.ifPresent(it -> query.put("slot", it));
        Frame frame = writer.frame(
                request,
                Frame.Section.INVENTORY,
                "Key inventory",
                "craton-admin key inventory"
                        + policy.map(it -> " --policy " + it).orElse("")
                        + slot.map(it -> " --slot " + it).orElse(""));
        return writer.answered(
                api.get(request.caller(), InventoryApi.LIST.operation(), Map.of(), query), frame, first -> {
                    InventoryPage report = whole(first, request, query);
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
                                    JSON.valueToTree(report).toPrettyString());
                        default ->
                            writer.page(
                                    "inventory.jte",
                                    frame,
                                    Map.of(
                                            "report",
                                            report,
                                            "policy",
                                            policy.orElse(""),
                                            "slot",
                                            slot.orElse(""),
                                            "list",
                                            listing(report, parameters)));
                    };
                });
    }

    /** If a request fails, the report says that it is incomplete. */
    private InventoryPage whole(JsonNode first, SignedInRequest request, Map<String, String> query) {
        InventoryPage report = Change.read(InventoryApi.LIST, first);
        long endNanos = System.nanoTime() + MAX_TIME.toNanos();
        for (int requests = 1;
                requests < MAX_REQUESTS && endNanos - System.nanoTime() > 0 && report.next() != null;
                requests++) {
            query.put("cursor", report.next());
            Optional<JsonNode> page = api.get(request.caller(), InventoryApi.LIST.operation(), Map.of(), query)
                    .answer();
            if (page.isEmpty()) {
                break;
            }
            report = report.plus(Change.read(InventoryApi.LIST, page.get()));
        }
        return report;
    }

    private static Listing<InventoryKey> listing(InventoryPage report, PageRequest parameters) {
        Optional<String> finding = parameters.queryParam("finding");
        return Listing.of(
                "/inventory",
                parameters,
                report.keys().stream()
                        .filter(key -> finding.isEmpty() || key.findings().contains(finding.get()))
                        .toList(),
                Map.of(
                        "label",
                        byText(InventoryKey::label),
                        "algorithm",
                        byText(InventoryKey::algorithm),
                        "state",
                        byText(InventoryKey::state),
                        "age",
                        Comparator.comparingLong(key -> Objects.requireNonNullElse(key.ageDays(), 0L)),
                        "last-used",
                        byText(key -> Objects.toString(key.lastUsedAt(), ""))),
                "",
                PAGE_SIZE);
    }

    private static Comparator<InventoryKey> byText(Function<InventoryKey, String> text) {
        return Comparator.comparing(text, String.CASE_INSENSITIVE_ORDER);
    }
}
