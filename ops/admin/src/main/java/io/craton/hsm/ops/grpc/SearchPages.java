package io.craton.hsm.ops.grpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.grpc.v1.Entry;
import io.craton.hsm.ops.grpc.v1.SearchRequest;
import io.craton.hsm.ops.http.RouteCaller.UnauthenticatedCaller;
import io.craton.hsm.ops.route.Cursor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;

/**
 * Streams the result of one search. The next page is fetched after the client has read the previous one. Not
 * thread-safe.
 */
final class SearchPages {

    private static final String CURSOR = "cursor";
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final RouteForwarder forwarder;
    private final UnauthenticatedCaller caller;
    private final Map<String, String> query;

    /** The number of records still to send. */
    private long remaining;

    private JsonNode page;

    /** Fetches the first page, which authorizes the caller. */
    SearchPages(RouteForwarder forwarder, UnauthenticatedCaller caller, SearchRequest request) throws RefusedException {
        this.forwarder = forwarder;
        this.caller = caller;
        this.query = Messages.query(request);
        this.remaining = request.getLimit() == 0 ? Long.MAX_VALUE : request.getLimit();
        if (query.remove("before") != null) {
            query.put(CURSOR, Cursor.of(Long.toString(request.getBefore())));
        }
        this.page = ask();
    }

    private JsonNode ask() throws RefusedException {
        query.put("limit", Long.toString(Math.min(remaining, Cursor.MAX_LIMIT)));
        return forwarder.ask(caller, AdminOperation.AUDIT_SEARCH, query);
    }

    void sendTo(ResponseStream<Entry> out) throws RefusedException {
        while (true) {
            for (JsonNode record : page.path("records")) {
                out.send(Messages.read(record, Entry.newBuilder()).build());
                remaining--;
            }
            if (remaining <= 0 || !page.has("next")) {
                return;
            }
            query.put(CURSOR, page.path("next").asText());
            page = next(out);
        }
    }

    /** Fetches the next page, and retries while the caller's address is rate-limited. */
    private JsonNode next(ResponseStream<Entry> out) throws RefusedException {
        while (true) {
            out.requireCaller();
            try {
                return ask();
            } catch (RefusedException e) {
                if (e.code() != Status.Code.RESOURCE_EXHAUSTED) {
                    throw e;
                }
                out.pause(RETRY_DELAY);
            }
        }
    }
}
