package io.craton.hsm.ops.console;

import io.craton.hsm.formats.record.AuditRecord;
import io.craton.hsm.formats.record.RecordFormat;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.ClusterRecords;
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
import java.util.function.Function;

/** The records of all nodes and their export. Thread-safe. */
final class AuditPages implements Area {
    /** The histogram reads the records that it counts. */
    static final int MAX_COUNTED = 5_000;

    /** An export is built in memory. The command line has no limit. */
    static final int MAX_EXPORTED = 10_000;

    private static final Duration SEARCH_TIME = Duration.ofSeconds(3);
    private static final Duration EXPORT_TIME = Duration.ofSeconds(10);
    private static final List<String> FILTERS = List.of(
            "key", "application", "operator", "token", "operation", "result", "node", "slot", "object", "changes");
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
        routes.page("/audit/histogram", this::histogram);
        routes.page("/audit/export", this::export);
    }

    Page audit(SignedInRequest request, PageParameters parameters) {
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
        return search(request, frame, query, size, SEARCH_TIME, found -> {
            Map<String, Object> values =
                    Map.of("found", found, "query", shown, "size", size, "paged", query.containsKey("cursor"));
            return parameters.part()
                    ? writer.page("audit-records.jte", frame, values)
                    : writer.page(
                            "audit.jte",
                            frame,
                            PageWriter.with(values, Map.of("follows", follows, "tree", tree(request))));
        });
    }

    /** A fragment, which the list loads afterwards. */
    Page histogram(SignedInRequest request, PageParameters parameters) {
        Frame frame = writer.fragment(request, Section.AUDIT);
        return search(
                request,
                frame,
                query(request, parameters),
                MAX_COUNTED,
                SEARCH_TIME,
                found -> writer.page("audit-histogram.jte", frame, Map.of("found", found)));
    }

    Page export(SignedInRequest request, PageParameters parameters) {
        Map<String, String> query = query(request, parameters);
        Frame frame = writer.frame(request, Section.AUDIT, "Audit", CommandLines.of("audit search", query));
        RecordFormat format = Arrays.stream(RecordFormat.values())
                .filter(it -> it.name().equals(parameters.queryParam("format").orElse("")))
                .findFirst()
                .orElse(RecordFormat.csv);
        return search(request, frame, query, MAX_EXPORTED, EXPORT_TIME, found -> {
            StringBuilder text = new StringBuilder(format.header());
            found.records().forEach(record -> text.append(format.text(record)).append('\n'));
            boolean isComplete = found.next().isEmpty() && found.gaps().isEmpty();
            return Page.download(
                    (isComplete ? "audit." : "audit-incomplete.") + format.name(),
                    "text/plain; charset=utf-8",
                    text.toString());
        });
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
    private Page search(
            SignedInRequest request,
            Frame frame,
            Map<String, String> filters,
            int limit,
            Duration time,
            Function<FoundRecords, Page> page) {
        long from = System.nanoTime();
        Map<String, String> query = new HashMap<>(filters);
        List<AuditRecord> records = new ArrayList<>();
        while (true) {
            query.put("limit", Integer.toString(Math.min(Cursor.MAX_LIMIT, limit - records.size())));
            Reply<ClusterRecords> reply =
                    api.submit(request.caller(), AuditApi.SEARCH_CLUSTER, Map.of(), RouteCaller.json(query));
            reply.answer().stream()
                    .flatMap(found -> found.records().stream())
                    .forEach(entry -> AuditRecord.parse(entry.line().getBytes(StandardCharsets.UTF_8))
                            .ifPresent(records::add));
            Optional<String> next = reply.answer().map(ClusterRecords::next);
            if (next.isEmpty() || records.size() >= limit || System.nanoTime() - from > time.toNanos()) {
                return writer.answered(
                        reply,
                        frame,
                        last -> page.apply(
                                new FoundRecords(records, FoundRecords.gaps(last.nodes()), next.orElse(""))));
            }
            query.put("cursor", next.get());
        }
    }

    /** Empty if the tree is unavailable, for example without a quorum. The records are still shown. */
    private Optional<AuditApi.TreeStatus> tree(SignedInRequest request) {
        return api.call(request.caller(), AuditApi.STATUS, new Empty()).answer();
    }
}
