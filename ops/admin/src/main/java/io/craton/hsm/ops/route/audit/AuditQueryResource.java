package io.craton.hsm.ops.route.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.query.KeyQuery;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.formats.query.KeyUsageReports;
import io.craton.hsm.formats.query.LogCoverage;
import io.craton.hsm.formats.query.MergedSearch;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.TokenLookup;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Searches in the audit logs of this node and of all nodes. */
public final class AuditQueryResource {
    private static final Duration DEFAULT_PERIOD = Duration.ofDays(30);

    /** Enough for a position in the log of each node. */
    private static final int MAX_CURSOR_CHARS = 2_048;

    /**
     * The filters are those of {@link Search}.
     *
     * @param since ISO 8601
     * @param until ISO 8601
     * @param node the only node to ask; not for {@code audit.search}
     * @param changes leaves out uses of keys, reads, sign-ins and session objects
     */
    record SearchRequest(
            @Nullable String since,
            @Nullable String until,
            @Nullable String node,
            @Nullable String actor,
            @Nullable String application,
            @Nullable String operator,
            @Nullable String operation,
            @Nullable String result,
            @Nullable Integer slot,
            @Nullable String token,
            @Nullable String key,
            @Nullable String object,
            @Nullable Boolean changes,
            @Nullable String cursor,
            @Nullable Integer limit) {
        Search search(TokenFilter within) {
            return new Search(
                    time(since),
                    time(until),
                    actor,
                    operation,
                    result,
                    within.slot(),
                    object,
                    new Search.Names(application, operator, within.label(), key),
                    Boolean.TRUE.equals(changes));
        }
    }

    /** @param next the cursor of the next page; absent on the last */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Records(
            String node,
            List<RecordEntry> records,
            @Nullable String next) {}

    /**
     * @param records may be fewer than the limit, even none, although there is a next page
     * @param next the cursor of the next page; absent on the last
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ClusterRecords(
            List<RecordEntry> records,
            List<LogCoverage> nodes,
            @Nullable String next) {}

    /**
     * @param since ISO 8601; by default 30 days before the end
     * @param until ISO 8601; by default now
     * @param cursor continues a report on the node that began it; the other fields are then ignored
     */
    record KeyUsageRequest(
            @Nullable String label,
            @Nullable String token,
            @Nullable Integer slot,
            @Nullable String handle,
            @Nullable String since,
            @Nullable String until,
            @Nullable String cursor)
            implements OnRecord {}

    private final NodeAccess access;

    public AuditQueryResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.AUDIT_SEARCH,
                                SearchRequest.class,
                                Records.class,
                                call -> withTimes(() -> records(call)))
                        .keptToOwnTokens(),
                new Route<>(
                                AdminOperation.AUDIT_SEARCH_CLUSTER,
                                SearchRequest.class,
                                ClusterRecords.class,
                                call -> withTimes(() -> clusterRecords(clusterLogs(), call)))
                        .keptToOwnTokens(),
                new Route<>(
                                AdminOperation.AUDIT_KEY_USAGE,
                                KeyUsageRequest.class,
                                KeyUsageDocument.class,
                                call -> withTimes(() -> keyUsage(clusterLogs().reports(), call)))
                        .keptToOwnTokens());
    }

    /** The token whose records are wanted; null for any. */
    private record TokenFilter(
            @Nullable Integer slot, @Nullable String label) {}

    /**
     * A team reads the records of one of its tokens at a time. They must match both slot and label, because another team's
     * token may have been in the slot before.
     */
    private TokenFilter within(ApiCall<?> call, @Nullable Integer slot, @Nullable String label) {
        SlotSet visible = call.caller().tokensFor(AdminOperation.AUDIT_SEARCH);
        if (visible.isAll()) {
            return new TokenFilter(slot, label);
        }
        TokenLookup names = new TokenLookup(access, call, visible);
        List<Integer> slots = (label == null ? visible : SlotSet.of(names.slot(label)))
                .numbers().stream()
                        .filter(it -> slot == null || slot.equals(it))
                        .toList();
        if (slots.size() != 1) {
            throw Refusal.malformed("Choose one of your tokens: " + String.join(", ", names.labels(visible)) + ".");
        }
        return new TokenFilter(slots.getFirst(), names.label(new SlotId(slots.getFirst())));
    }

    private Search search(ApiCall<SearchRequest> call) {
        return call.request()
                .search(within(call, call.request().slot(), call.request().token()));
    }

    private ClusterLogs clusterLogs() {
        ClusterLogs logs = access.audit().cluster();
        if (!logs.isConnected()) {
            throw ServingNode.starting();
        }
        return logs;
    }

    private static <R> R withTimes(Supplier<R> next) {
        try {
            return next.get();
        } catch (DateTimeException e) {
            throw Refusal.malformed("Invalid time. Use the format 2026-12-18T19:00:00Z.");
        }
    }

    private static @Nullable Instant time(@Nullable String text) {
        if (text != null && !text.matches("\\d{4}-.*")) {
            throw new DateTimeException("not a year of four digits");
        }
        return text == null ? null : Instant.parse(text);
    }

    private Records records(ApiCall<SearchRequest> call) {
        SearchRequest request = call.request();
        long before =
                Cursor.position(request.cursor(), Long.MAX_VALUE, Long::valueOf).orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(request.limit()).orElseThrow(Cursor::invalid);
        if (request.node() != null) {
            throw Refusal.malformed("To select a node, use " + AdminOperation.AUDIT_SEARCH_CLUSTER.path() + ".");
        }
        try {
            AuditFiles.Page page = access.audit().files().newest(search(call), before, limit);
            return new Records(
                    access.self().node(),
                    page.records().stream().map(RecordEntry::of).toList(),
                    page.next() == AuditFiles.Page.NO_MORE ? null : Cursor.of(Long.toString(page.next())));
        } catch (IOException e) {
            throw AuditResource.unreadable(e);
        }
    }

    private ClusterRecords clusterRecords(ClusterLogs logs, ApiCall<SearchRequest> call) {
        SearchRequest request = call.request();
        String node = request.node();
        if (node != null && !logs.nodes().contains(node)) {
            throw Parameters.noSuch("node");
        }
        MergedSearch.Position position = Cursor.position(
                        request.cursor(),
                        MAX_CURSOR_CHARS,
                        MergedSearch.Position.start(node == null ? logs.nodes() : List.of(node)),
                        MergedSearch.Position::parse)
                .orElseThrow(Cursor::invalid);
        int limit = Cursor.limit(request.limit()).orElseThrow(Cursor::invalid);
        MergedSearch.Page page = MergedSearch.page(logs, search(call), position, limit);
        return new ClusterRecords(
                page.records().stream().map(RecordEntry::of).toList(),
                page.nodes(),
                page.next().map(next -> Cursor.of(next.text())).orElse(null));
    }

    private KeyUsageDocument keyUsage(KeyUsageReports reports, ApiCall<KeyUsageRequest> call) {
        KeyUsageRequest request = call.request();
        if (request.cursor() != null) {
            return reports.resume(request.cursor())
                    .map(AuditQueryResource::document)
                    .orElseThrow(() ->
                            new Refusal(ProblemKind.NOT_FOUND, "This node no longer has the report. Start it again."));
        }
        Instant until = Optional.ofNullable(time(request.until())).orElseGet(TimeOfDay.CLOCK::instant);
        Instant since = Optional.ofNullable(time(request.since())).orElseGet(() -> until.minus(DEFAULT_PERIOD));
        TokenFilter within = within(call, request.slot(), request.token());
        KeyQuery query;
        try {
            query = new KeyQuery(request.label(), within.label(), within.slot(), request.handle(), since, until);
        } catch (IllegalArgumentException e) {
            throw Refusal.malformed(String.valueOf(e.getMessage()));
        }
        return document(reports.begin(query));
    }

    private static KeyUsageDocument document(KeyUsageReports.Progress progress) {
        return KeyUsageDocument.of(progress.report(), progress.next());
    }
}
