package io.craton.hsm.ops.console.key;

import io.craton.hsm.formats.inventory.InventoryRule;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.inventory.Cbom;
import io.craton.hsm.ops.api.inventory.InventoryApi;
import io.craton.hsm.ops.api.inventory.InventoryPage;
import io.craton.hsm.ops.api.token.SlotView;
import io.craton.hsm.ops.api.token.TokenApi;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.InventoryTotals;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.Reply;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Cursor;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The key inventory, and its downloads. Thread-safe. */
public final class InventoryPages implements Area {
    /** The console reads the inventory in parts of at most this many requests, and holds one part in memory. */
    private static final int MAX_REQUESTS = 20;

    /** No further request begins after this time. */
    private static final Duration MAX_TIME = Duration.ofSeconds(3);

    /** Leaves room for the findings above the list. */
    private static final int PAGE_SIZE = 8;

    private final RouteCaller api;
    private final PageWriter writer;
    private final int keysPerRequest;

    public InventoryPages(RouteCaller api, PageWriter writer) {
        this(api, writer, Cursor.MAX_LIMIT);
    }

    InventoryPages(RouteCaller api, PageWriter writer, int keysPerRequest) {
        this.keysPerRequest = keysPerRequest;
        this.api = api;
        this.writer = writer;
    }

    @Override
    public void addTo(Routes routes) {
        routes.page("/inventory", this::inventory);
    }

    private Page inventory(SignedInRequest request, PageParameters parameters) {
        Map<String, String> filter = new TreeMap<>();
        parameters
                .queryParam("policy")
                .filter(it -> Stream.of(InventoryRule.Policy.values())
                        .anyMatch(known -> known.id().equals(it)))
                .ifPresent(it -> filter.put("policy", it));
        parameters.queryParam("slot").filter(it -> it.matches("\\d{1,3}")).ifPresent(it -> filter.put("slot", it));
        Optional<String> check = parameters.queryParam("check");
        if (check.isPresent()) {
            return check(request, filter, check.get().equals("start"));
        }
        StringBuilder command = new StringBuilder("craton-admin key inventory");
        filter.forEach((name, value) -> command.append(" --" + name + " " + value));
        Frame frame = writer.frame(request, Frame.Section.INVENTORY, "Inventory", command.toString());
        String format = parameters.queryParam("format").orElse("");
        // A download could not say that earlier keys are missing.
        String cursor =
                parameters.queryParam("cursor").filter(_ -> format.isEmpty()).orElse("");
        InventoryPage first = writer.require(get(request, filter, cursor), frame);
        InventoryPage report = part(first, request, filter);
        return switch (format) {
            case "cbom" ->
                Page.download("cbom.json", Cbom.CONTENT_TYPE, Cbom.of(report).toPrettyString());
            case "json" ->
                Page.download(
                        "key-inventory.json",
                        "application/json",
                        ApiJson.MAPPER.valueToTree(report).toPrettyString());
            default -> {
                boolean isPart = !cursor.isEmpty() || report.next() != null;
                InventoryTotals totals = saved(request, filter)
                        .filter(_ -> isPart)
                        .orElseGet(() -> cursor.isEmpty()
                                ? InventoryTotals.of(filter).plus(report)
                                : InventoryTotals.of(filter));
                yield writer.page(
                        "inventory.jte",
                        frame,
                        Map.of(
                                "report", report,
                                "totals", totals,
                                "isPart", isPart,
                                "tokens", tokens(request),
                                "list", listing(report, parameters)));
            }
        };
    }

    /** Adds one part to the totals of the sign-in. The browser asks for the next, so leaving the page stops the work. */
    private Page check(SignedInRequest request, Map<String, String> filter, boolean isStart) {
        Optional<InventoryTotals> before = isStart ? Optional.of(InventoryTotals.of(filter)) : saved(request, filter);
        Optional<InventoryTotals> after = before.flatMap(totals -> totals.next()
                .flatMap(cursor -> get(request, filter, cursor).answer())
                .map(first -> totals.plus(part(first, request, filter))));
        after.ifPresent(request.session()::setInventory);
        return writer.page(
                "inventory-findings.jte",
                writer.fragment(request, Frame.Section.INVENTORY),
                Map.of(
                        "totals", after.or(() -> before).orElseGet(() -> InventoryTotals.of(filter)),
                        "continues", after.flatMap(InventoryTotals::next).isPresent()));
    }

    /** The options of the filter by token. */
    private List<String> tokens(SignedInRequest request) {
        Stream<String> tokens = api.call(request.caller(), TokenApi.LIST, new Empty()).answer().stream()
                .flatMap(all -> all.slots().stream())
                .filter(SlotView::hasToken)
                .flatMap(it -> Stream.of(Integer.toString(it.slot()), it.label()));
        return Stream.concat(Stream.of("", "All"), tokens).toList();
    }

    private static Optional<InventoryTotals> saved(SignedInRequest request, Map<String, String> filter) {
        return request.session().inventory().filter(it -> it.filter().equals(filter));
    }

    private Reply<InventoryPage> get(SignedInRequest request, Map<String, String> filter, String cursor) {
        Integer slot = filter.containsKey("slot") ? Integer.valueOf(filter.get("slot")) : null;
        return api.call(
                request.caller(),
                InventoryApi.LIST,
                new InventoryApi.InventoryRequest(
                        slot, filter.get("policy"), null, null, cursor.isEmpty() ? null : cursor, keysPerRequest));
    }

    /** Ends early if a request fails. */
    private InventoryPage part(InventoryPage first, SignedInRequest request, Map<String, String> filter) {
        InventoryPage report = first;
        long endNanos = System.nanoTime() + MAX_TIME.toNanos();
        for (int requests = 1;
                requests < MAX_REQUESTS && endNanos - System.nanoTime() > 0 && report.next() != null;
                requests++) {
            Optional<InventoryPage> page = get(request, filter, report.next()).answer();
            if (page.isEmpty()) {
                break;
            }
            report = report.plus(page.get());
        }
        return report;
    }

    private static Listing<InventoryRow> listing(InventoryPage report, PageParameters parameters) {
        Optional<String> finding = parameters.queryParam("finding");
        return Listing.of(
                "/inventory",
                parameters,
                InventoryRow.of(report.keys()).stream()
                        .filter(key -> finding.isEmpty() || key.findings().contains(finding.get()))
                        .toList(),
                Map.of(
                        "label",
                        Listing.byText(key -> key.current().label()),
                        "algorithm",
                        Listing.byText(key -> key.current().algorithm()),
                        "state",
                        Listing.byText(key -> key.current().state()),
                        "age",
                        Comparator.comparingLong(
                                key -> Objects.requireNonNullElse(key.current().ageDays(), 0L)),
                        "last-used",
                        Comparator.comparing(key -> Objects.requireNonNullElse(key.lastUsedAt(), Instant.MIN))),
                "",
                PAGE_SIZE);
    }
}
