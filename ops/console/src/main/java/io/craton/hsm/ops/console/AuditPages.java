package io.craton.hsm.ops.console;

import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.record.RecordFormat;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.ClusterRecords;
import io.craton.hsm.ops.api.audit.RecordEntry;
import io.craton.hsm.ops.console.page.Area;
import io.craton.hsm.ops.console.page.CommandLines;
import io.craton.hsm.ops.console.page.Format;
import io.craton.hsm.ops.console.page.Frame;
import io.craton.hsm.ops.console.page.Frame.Section;
import io.craton.hsm.ops.console.page.Listing;
import io.craton.hsm.ops.console.page.Page;
import io.craton.hsm.ops.console.page.PageParameters;
import io.craton.hsm.ops.console.page.PageWriter;
import io.craton.hsm.ops.console.page.Routes;
import io.craton.hsm.ops.console.page.SignedInRequest;
import io.craton.hsm.ops.http.RouteCaller;
import io.craton.hsm.ops.route.Cursor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The records of all nodes and their export. Thread-safe. */
record AuditPages(RouteCaller api, PageWriter writer) implements Area {
    /** The histogram reads the records that it counts. */
    static final int MAX_COUNTED = 5_000;

    /** An export is built in memory. The command line has no limit. */
    static final int MAX_EXPORTED = 10_000;

    private static final Duration SEARCH_TIME = Duration.ofSeconds(3);
    private static final Duration EXPORT_TIME = Duration.ofSeconds(10);
    private static final List<String> FILTERS = List.of(
            "key", "application", "operator", "token", "operation", "result", "node", "slot", "object", "changes");
    private static final List<String> TIMES = List.of("since", "until");

    @Override
    public void addTo(Routes routes) {
        routes.page("/audit", this::audit);
        routes.page("/audit/histogram", this::histogram);
        routes.page("/audit/export", this::export);
    }

    private Page audit(SignedInRequest request, PageParameters parameters) {
        Map<String, String> query = query(request, parameters);
        Frame frame = writer.frame(request, Section.AUDIT, "Audit", CommandLines.of("audit search", query));
        Map<String, String> shown = new HashMap<>(parameters.query());
        shown.entrySet()
                .removeIf(it ->
                        it.getValue().isEmpty() || !FILTERS.contains(it.getKey()) && !TIMES.contains(it.getKey()));
        int size = Listing.size(parameters, Listing.PAGE_SIZE);
        parameters.queryParam("size").ifPresent(_ -> shown.put("size", Integer.toString(size)));
        boolean follows = parameters.queryParam(PageParameters.FOLLOW).isPresent();
        parameters.queryParam("cursor").ifPresent(cursor -> query.put("cursor", cursor));
        FoundRecords found = search(request, frame, query, size, SEARCH_TIME);
        Map<String, Object> values =
                Map.of("found", found, "query", shown, "size", size, "paged", query.containsKey("cursor"));
        return parameters.part()
                ? writer.page("audit-records.jte", frame, values)
                : writer.page(
                        "audit.jte", frame, PageWriter.with(values, Map.of("follows", follows, "tree", tree(request))));
    }

    /** A fragment, which the list loads afterwards. */
    private Page histogram(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.fragment(request, Section.AUDIT);
        FoundRecords found = search(request, frame, query(request, parameters), MAX_COUNTED, SEARCH_TIME);
        return writer.page("audit-histogram.jte", frame, Map.of("found", found));
    }

    private Page export(SignedInRequest request, PageParameters parameters) {
        Map<String, String> query = query(request, parameters);
        Frame frame = writer.frame(request, Section.AUDIT, "Audit", CommandLines.of("audit search", query));
        RecordFormat format = Arrays.stream(RecordFormat.values())
                .filter(it -> it.name().equals(parameters.queryParam("format").orElse("")))
                .findFirst()
                .orElse(RecordFormat.csv);
        FoundRecords found = search(request, frame, query, MAX_EXPORTED, EXPORT_TIME);
        StringBuilder text = new StringBuilder(format.header());
        found.records().forEach(record -> text.append(format.text(record)).append('\n'));
        boolean isComplete = found.next().isEmpty() && found.gaps().isEmpty();
        return Page.download(
                (isComplete ? "audit." : "audit-incomplete.") + format.name(),
                "text/plain; charset=utf-8",
                text.toString());
    }

    /** The filters as the API and the command line name them. The API rejects a time that is malformed. */
    private static Map<String, String> query(SignedInRequest request, PageParameters parameters) {
        Map<String, String> query = new LinkedHashMap<>();
        FILTERS.forEach(name -> parameters.queryParam(name).ifPresent(value -> query.put(name, value)));
        TIMES.forEach(name -> parameters
                .queryParam(name)
                .ifPresent(value -> query.put(
                        name,
                        request.times().parse(value).map(Instant::toString).orElse(value))));
        return query;
    }

    /** A page of the API may be short, so this reads several. */
    private FoundRecords search(
            SignedInRequest request, Frame frame, Map<String, String> filters, int limit, Duration time) {
        long from = System.nanoTime();
        Map<String, String> query = new HashMap<>(filters);
        List<AuditRecord> records = new ArrayList<>();
        while (true) {
            query.put("limit", Integer.toString(Math.min(Cursor.MAX_LIMIT, limit - records.size())));
            ClusterRecords found = writer.require(
                    api.submit(request.caller(), AuditApi.SEARCH_CLUSTER, Map.of(), RouteCaller.json(query)), frame);
            for (RecordEntry entry : found.records()) {
                AuditRecord.parse(entry.line().getBytes(StandardCharsets.UTF_8)).ifPresent(records::add);
            }
            if (found.next() == null || records.size() >= limit || System.nanoTime() - from > time.toNanos()) {
                return new FoundRecords(records, FoundRecords.gaps(found.nodes()), Format.or(found.next(), ""));
            }
            query.put("cursor", found.next());
        }
    }

    /** Empty if the tree is unavailable, for example without a quorum. The records are still shown. */
    private Optional<AuditApi.TreeStatus> tree(SignedInRequest request) {
        return api.call(request.caller(), AuditApi.STATUS, new Empty()).answer();
    }
}
