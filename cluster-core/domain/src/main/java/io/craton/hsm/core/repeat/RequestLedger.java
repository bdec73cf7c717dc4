package io.craton.hsm.core.repeat;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.catalog.Salt;
import io.craton.hsm.core.catalog.TokenTable;
import io.craton.hsm.core.table.Table;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requests that a token remembers. One is dropped only when it has expired, so no caller can push out another's.
 * IDs and callers are {@linkplain Salt#hide hidden}, because the keys of a table are not encrypted. Immutable.
 *
 * @param callers the caller of each request, oldest request first
 * @param counts the number of requests of each caller
 * @param oldestMillis no request is older. A scan begins here, and so skips the marks that deleted records leave on disk.
 */
public record RequestLedger(
        Table<Octets, RememberedRequest> requests,
        Table<TimedId, Octets> callers,
        Table<Octets, Integer> counts,
        long oldestMillis) {
    /** How long a repetition is recognised. The SDKs of AWS and Azure give up sooner. */
    public static final Duration REMEMBERED = Duration.ofMinutes(10);

    /** More than 800 changes a second for ten minutes, in about 100 MB of disk. */
    public static final int MAX_PER_CALLER = 500_000;

    /** For each new request, so that a burst is cleared away much faster than new requests come. */
    static final int DROPPED_AT_ONCE = 16;

    public static final RequestLedger EMPTY = new RequestLedger(
            TokenTable.REQUESTS.keyedBy(Octets::toByteArray, Octets::wrap),
            TokenTable.REQUESTS_BY_TIME.keyedBy(TimedId::encoded, TimedId::of),
            TokenTable.REQUEST_COUNTS.keyedBy(Octets::toByteArray, Octets::wrap),
            0);

    public record TimedId(long atMillis, Octets id) {
        byte[] encoded() {
            return ByteBuffer.allocate(Long.BYTES + id.length())
                    .putLong(atMillis)
                    .put(id.toByteArray())
                    .array();
        }

        static TimedId of(byte[] bytes) {
            return new TimedId(
                    ByteBuffer.wrap(bytes).getLong(), Octets.wrap(Arrays.copyOfRange(bytes, Long.BYTES, bytes.length)));
        }
    }

    /** Finds no request from before {@code keptFromMillis}, because those have expired. */
    public Optional<RememberedRequest> find(Salt salt, Octets id, long keptFromMillis) {
        return requests.find(hidden(salt, id)).filter(it -> it.atMillis() >= keptFromMillis);
    }

    /** A request that takes the place of an expired one needs no room. */
    public boolean hasRoom(Salt salt, Octets caller, long keptFromMillis) {
        return counts.find(hidden(salt, caller)).orElse(0) < MAX_PER_CALLER
                || oldest(1).stream().anyMatch(it -> it.getKey().atMillis() < keptFromMillis);
    }

    /** Adds a request, in place of any other with its ID, and drops some that have expired. */
    public RequestLedger with(Salt salt, Octets caller, Octets id, RememberedRequest request, long keptFromMillis) {
        RequestLedger rest = oldestMillis < keptFromMillis ? withoutExpired(keptFromMillis) : this;
        Octets key = hidden(salt, id);
        Octets owner = hidden(salt, caller);
        Optional<RememberedRequest> replaced = rest.requests.find(key);
        if (replaced.isPresent()) {
            rest = rest.without(new TimedId(replaced.get().atMillis(), key), owner);
        }
        return new RequestLedger(
                rest.requests.plusNew(key, request),
                rest.callers.plusNew(new TimedId(request.atMillis(), key), owner),
                rest.counts.plus(owner, rest.counts.find(owner).orElse(0) + 1),
                rest.requests.isEmpty() ? request.atMillis() : Math.min(rest.oldestMillis, request.atMillis()));
    }

    private RequestLedger withoutExpired(long keptFromMillis) {
        RequestLedger rest = this;
        long reached = oldestMillis;
        for (Map.Entry<TimedId, Octets> entry : oldest(DROPPED_AT_ONCE)) {
            reached = entry.getKey().atMillis();
            if (reached >= keptFromMillis) {
                break;
            }
            rest = rest.without(entry.getKey(), entry.getValue());
        }
        return new RequestLedger(rest.requests, rest.callers, rest.counts, reached);
    }

    private List<Map.Entry<TimedId, Octets>> oldest(int limit) {
        return callers.from(new TimedId(oldestMillis, Octets.EMPTY))
                .limit(limit)
                .toList();
    }

    private RequestLedger without(TimedId request, Octets caller) {
        int left = counts.find(caller).orElse(0) - 1;
        return new RequestLedger(
                requests.minusPresent(request.id()),
                callers.minusPresent(request),
                left > 0 ? counts.plus(caller, left) : counts.minus(caller),
                oldestMillis);
    }

    private static Octets hidden(Salt salt, Octets digest) {
        return Octets.wrap(salt.hide(digest.toByteArray()));
    }
}
