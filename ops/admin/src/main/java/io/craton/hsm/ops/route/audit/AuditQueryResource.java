package io.craton.hsm.ops.route.audit;

import io.craton.hsm.audit.ClusterLogs;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.formats.log.AuditFiles;
import io.craton.hsm.formats.log.AuditLogException;
import io.craton.hsm.formats.log.Search;
import io.craton.hsm.formats.query.KeyQuery;
import io.craton.hsm.formats.query.KeyUsageDocument;
import io.craton.hsm.formats.query.KeyUsageReports;
import io.craton.hsm.formats.query.MergedSearch;
import io.craton.hsm.ops.api.audit.AuditApi;
import io.craton.hsm.ops.api.audit.AuditApi.ClusterRecords;
import io.craton.hsm.ops.api.audit.AuditApi.FollowRequest;
import io.craton.hsm.ops.api.audit.AuditApi.KeyUsageRequest;
import io.craton.hsm.ops.api.audit.AuditApi.NewRecords;
import io.craton.hsm.ops.api.audit.AuditApi.Records;
import io.craton.hsm.ops.api.audit.AuditApi.SearchRequest;
import io.craton.hsm.ops.api.audit.RecordEntry;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.Cursor;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.TokenLookup;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Searches in the audit logs of this node and of all nodes. */
public final class AuditQueryResource {
    private static final Duration DEFAULT_PERIOD = Duration.ofDays(30);

    /** How long {@code audit.follow} waits for a record, and how often it looks. */
    private static final Duration FOLLOW_WAIT = Duration.ofSeconds(10);

    private static final Duration FOLLOW_INTERVAL = Duration.ofMillis(250);

    /** A waiting request holds one of the listener's threads, which the health checks need too. */
    static final int MAX_FOLLOWERS = 32;

    private final Semaphore followers = new Semaphore(MAX_FOLLOWERS);

    /** Enough for a position in the log of each node. */
    private static final int MAX_CURSOR_CHARS = 2_048;

    private final NodeAccess access;

    public AuditQueryResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(AuditApi.SEARCH, call -> withTimes(() -> records(call)))
                        .keptToOwnTokens(),
                Route.of(AuditApi.SEARCH_CLUSTER, call -> withTimes(() -> clusterRecords(clusterLogs(), call)))
                        .keptToOwnTokens(),
                Route.of(
                                AuditApi.KEY_USAGE,
                                call -> withTimes(() -> keyUsage(clusterLogs().reports(), call)))
                        .keptToOwnTokens(),
                Route.of(AuditApi.FOLLOW, this::follow));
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

    private Search search(ApiCall<?> call, SearchRequest filter) {
        TokenFilter within = within(call, filter.slot(), filter.token());
        return new Search(
                time(filter.since()),
                time(filter.until()),
                filter.actor(),
                filter.operation(),
                filter.result(),
                within.slot(),
                filter.object(),
                new Search.Names(filter.application(), filter.operator(), within.label(), filter.key()),
                Boolean.TRUE.equals(filter.changes()));
    }

    private ClusterLogs clusterLogs() {
        ClusterLogs logs = access.local().audit().cluster();
        if (!logs.isConnected()) {
            throw Refusals.starting();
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
            AuditFiles.Page page = access.local().audit().files().newest(search(call, request), before, limit);
            return new Records(
                    access.local().name(),
                    page.records().stream().map(RecordEntry::of).toList(),
                    page.next() == AuditFiles.Page.NO_MORE ? null : Cursor.of(Long.toString(page.next())));
        } catch (IOException e) {
            throw AuditResource.unreadable(e);
        }
    }

    /**
     * After waiting, this returns no records, only the news that there are some. So each record is sent in a request whose
     * permission has just been checked.
     */
    private NewRecords follow(ApiCall<FollowRequest> call) {
        FollowRequest request = call.request();
        if (AdminOperation.AUDIT_FOLLOW.id().equals(request.operation())) {
            throw Refusal.malformed(
                    "Each request would find the record of the one before. Search for these records instead.");
        }
        AuditFiles files = access.local().audit().files();
        long after = Objects.requireNonNullElse(request.after(), files.last());
        if (after < 0 || after > files.last()) {
            throw Refusal.conflict("The log of this node ends with record " + files.last() + ".");
        }
        Search search = new Search(
                null,
                null,
                null,
                request.operation(),
                request.result(),
                null,
                null,
                new Search.Names(request.application(), request.operator(), request.token(), request.key()));
        try {
            AuditFiles.Following found = files.after(search, after, Cursor.MAX_LIMIT);
            List<RecordEntry> records =
                    found.records().stream().map(RecordEntry::of).toList();
            long reached = records.isEmpty() ? awaitRecord(files, search, found.reached()) : found.reached();
            return new NewRecords(access.local().name(), records, reached);
        } catch (IOException e) {
            throw AuditResource.unreadable(e);
        } catch (AuditLogException e) {
            throw new Refusal(ProblemKind.STORAGE_FAILED, e.getMessage() + ".");
        }
    }

    /** Returns the number up to which no record matches. */
    private long awaitRecord(AuditFiles files, Search search, long after) throws IOException, AuditLogException {
        if (!followers.tryAcquire()) {
            throw new Refusal(
                    ProblemKind.TOO_MANY_REQUESTS,
                    MAX_FOLLOWERS + " requests already wait for audit records at this node.");
        }
        try {
            return poll(files, search, after);
        } finally {
            followers.release();
        }
    }

    private static long poll(AuditFiles files, Search search, long after) throws IOException, AuditLogException {
        long reached = after;
        for (long begun = System.nanoTime(); System.nanoTime() - begun < FOLLOW_WAIT.toNanos(); ) {
            if (reached == files.last()) {
                LockSupport.parkNanos(FOLLOW_INTERVAL.toNanos());
            }
            AuditFiles.Following found = files.after(search, reached, Cursor.MAX_LIMIT);
            if (!found.records().isEmpty()) {
                break;
            }
            reached = found.reached();
        }
        return reached;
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
        MergedSearch.Page page = MergedSearch.page(logs, search(call, request), position, limit);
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
