package io.craton.hsm.core.session;

import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.token.RecordedResult;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import java.util.Optional;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The state of a session. Its existence, owner and read-write flag are stored in the token. Immutable.
 *
 * @param host the node that last took the session over; empty while it is on its first node
 * @param objects session objects, sealed under the cluster key
 * @param objectCounter the number of the last object created
 * @param results the results of its latest changes, by request sequence
 * @param ended whether all further commands are refused
 * @param receipts empty until a client accepts a receipt
 */
public record SessionState(
        SessionHandle handle,
        Optional<String> host,
        PSortedMap<ObjectHandle, StoredObject> objects,
        long objectCounter,
        PSortedMap<Long, RecordedResult> results,
        boolean ended,
        Optional<ReceiptState> receipts) {

    public static SessionState fresh(SessionHandle handle) {
        return new SessionState(
                handle, Optional.empty(), TreePMap.empty(), 0, TreePMap.empty(), false, Optional.empty());
    }

    public Optional<StoredObject> object(ObjectHandle object) {
        return Optional.ofNullable(objects.get(object));
    }

    /**
     * Whether the request is so old that it may have been executed and its result evicted. Results are evicted in
     * sequence order, and only when there are {@value SessionLimits#MAX_RESULTS} of them.
     */
    boolean hasForgotten(long sequence) {
        return results.size() >= SessionLimits.MAX_RESULTS && sequence < results.firstKey();
    }

    /** Whether the session uses receipts, and its present copy was made after a later move of the application. */
    public boolean isAheadOf(long moves) {
        return receipts.isPresent() && moves < receipts.get().moves();
    }

    SessionState hostedBy(String node) {
        return new SessionState(handle, Optional.of(node), objects, objectCounter, results, ended, receipts);
    }

    SessionState with(PSortedMap<ObjectHandle, StoredObject> changed, long counter) {
        return new SessionState(handle, host, changed, counter, results, ended, receipts);
    }

    SessionState with(ReceiptState changed) {
        return new SessionState(handle, host, objects, objectCounter, results, ended, Optional.of(changed));
    }

    SessionState withResult(SessionRequest request, Result result) {
        return withResults(results.plus(request.sequence(), new RecordedResult(result, request.content())));
    }

    SessionState withResults(PSortedMap<Long, RecordedResult> all) {
        PSortedMap<Long, RecordedResult> kept = all;
        while (kept.size() > SessionLimits.MAX_RESULTS) {
            kept = kept.minus(kept.firstKey());
        }
        return new SessionState(handle, host, objects, objectCounter, kept, ended, receipts);
    }

    SessionState over() {
        return new SessionState(
                handle, host, TreePMap.empty(), objectCounter, TreePMap.empty(), true, Optional.empty());
    }
}
