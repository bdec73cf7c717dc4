package io.craton.hsm.core.lease;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The holder's side of search leases (ADR 17): the results of searches on one token, and the lease under which a node
 * may use them. Times are on the node's monotonic clock. Thread-safe.
 */
public final class SearchCache {
    /** The most searches per token. The one that was not used for the longest time is dropped. */
    static final int MAX_SEARCHES = 8_192;

    /** Results with more objects are not cached, to bound memory. */
    public static final int MAX_OBJECTS = 32;

    /** Searches with a longer encoded template are not cached, to bound memory. */
    static final int MAX_TEMPLATE_BYTES = 512;

    /** The heap of a search with the longest template and result. */
    static final int ENTRY_BYTES = 1536;

    private static final long DURATION_NANOS = LeaseDurations.SEARCH_DURATION.toNanos();
    private static final long RENEWAL_NANOS = LeaseDurations.SEARCH_RENEWAL.toNanos();

    /**
     * A search. Applications do not share results, because what they see depends on their logins.
     *
     * @param template the encoded attributes that objects must have
     */
    public record Search(ApplicationId application, Octets template) {}

    /** @param topics empty if the search was only seen, and has no result */
    private record Entry(List<ObjectHandle> objects, List<Long> topics) {
        static final Entry SEEN = new Entry(List.of(), List.of());
    }

    /** In the order of their last use. All results belong to {@link #term} and {@link #version}. */
    private final SequencedMap<Search, Entry> entries = new LinkedHashMap<>();

    private final LongPredicate hasRoom;
    private long term;
    private long version;
    private long validUntilNanos;
    private long renewAtNanos;

    /** @param hasRoom told of each new size in bytes; the oldest searches are dropped until it accepts one */
    public SearchCache(long nowNanos, LongPredicate hasRoom) {
        this.hasRoom = hasRoom;
        this.validUntilNanos = nowNanos;
        this.renewAtNanos = nowNanos;
    }

    /** The complete result of the search, if the node may use it now. */
    public synchronized Optional<List<ObjectHandle>> result(Search search, long nowNanos) {
        Entry entry = entries.get(search);
        if (entry == null || entry.topics().isEmpty() || !isLeased(nowNanos)) {
            return Optional.empty();
        }
        entries.putLast(search, entry);
        return Optional.of(entry.objects());
    }

    /**
     * Records a search that the leader must answer, and returns whether its result is worth caching. That is so only
     * if the search is repeated. An application that checks that a label is free therefore does not delay the creation
     * of the key.
     */
    public synchronized boolean missed(Search search) {
        if (search.template().length() > MAX_TEMPLATE_BYTES) {
            return false;
        }
        Entry known = entries.get(search);
        keep(search, known == null ? Entry.SEEN : known);
        return known != null;
    }

    /** Whether the caller should request a lease. While the lease is valid, only one caller in each interval should. */
    public synchronized boolean needsLease(long nowNanos) {
        if (isLeased(nowNanos) && nowNanos - renewAtNanos < 0) {
            return false;
        }
        renewAtNanos = nowNanos + RENEWAL_NANOS;
        return true;
    }

    /**
     * Applies the leader's answer to a search. Returns whether it may be passed on to the application. If not, the
     * search must be repeated with a request for a lease.
     *
     * @param askedNanos the time before the request was sent, from which the lease is counted
     */
    public synchronized boolean answered(
            Search search, List<ObjectHandle> objects, SearchGrant grant, long askedNanos) {
        if (grant.isConfirmed() && isBefore(grant.term(), grant.version())) {
            startOver(grant.term(), grant.version(), askedNanos);
        }
        if (grant.term() != term || grant.version() != version) {
            return grant.isConfirmed();
        }
        if (grant.isConfirmed() && askedNanos + DURATION_NANOS - validUntilNanos > 0) {
            validUntilNanos = askedNanos + DURATION_NANOS;
        }
        if (!grant.topics().isEmpty()) {
            keep(search, new Entry(List.copyOf(objects), grant.topics()));
        }
        return isLeased(askedNanos);
    }

    /** Drops the affected results, or all if an invalidation was missed. The node may confirm it afterwards. */
    public synchronized void invalidate(Invalidation it, long nowNanos) {
        if (it.term() == term && it.fromVersion() == version) {
            Set<Long> topics = Set.copyOf(it.topics());
            entries.values().removeIf(entry -> SearchTopics.overlap(topics, entry.topics()));
            version = it.toVersion();
        } else if (isBefore(it.term(), it.toVersion())) {
            startOver(it.term(), it.toVersion(), nowNanos - DURATION_NANOS);
        }
    }

    /** Drops all searches. */
    public synchronized void clear() {
        entries.clear();
        makeRoom();
    }

    private boolean isLeased(long nowNanos) {
        return nowNanos - validUntilNanos < 0;
    }

    private boolean isBefore(long otherTerm, long otherVersion) {
        return term < otherTerm || term == otherTerm && version < otherVersion;
    }

    /** Drops all results, and ends the lease at {@code endNanos}. The searches still count as seen. */
    private void startOver(long newTerm, long newVersion, long endNanos) {
        entries.replaceAll((_, _) -> Entry.SEEN);
        term = newTerm;
        version = newVersion;
        validUntilNanos = endNanos;
    }

    private void keep(Search search, Entry entry) {
        entries.putLast(search, entry);
        makeRoom();
    }

    private void makeRoom() {
        while ((entries.size() > MAX_SEARCHES || !hasRoom.test((long) entries.size() * ENTRY_BYTES))
                && !entries.isEmpty()) {
            entries.pollFirstEntry();
        }
    }
}
