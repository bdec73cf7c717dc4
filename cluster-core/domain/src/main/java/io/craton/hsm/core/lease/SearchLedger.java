package io.craton.hsm.core.lease;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The leader's side of search leases (ADR 17). Tracks the {@link SearchTopics} on which each node caches searches, and
 * holds a change back until no node can use a cached search that it affects. Because this happens before the change is
 * written, a cached search under a valid lease never contradicts a committed state, and no later answer has to wait.
 *
 * <p>Times are on the leader's monotonic clock. Not thread-safe: one token actor owns it.
 */
public final class SearchLedger {
    /** The most topics per node, twice what a full {@link SearchCache} needs. One more empties the node's cache. */
    static final int MAX_TOPICS = 4 * SearchCache.MAX_SEARCHES;

    private static final long GRANTED_NANOS = LeaseDurations.SEARCH_GRANTED.toNanos();

    /**
     * How long an invalidated topic is not cached again. It is longer than a change waits, so that searches cannot
     * starve the change, and a topic that changes all the time seldom delays a change.
     */
    static final long UNCACHED_NANOS = 2 * GRANTED_NANOS;

    private static final class Holder {
        private final Set<Long> topics = new HashSet<>();
        private long version;
        private long expiresNanos;

        Holder(long version, long nowNanos) {
            this.version = version;
            this.expiresNanos = nowNanos;
        }
    }

    /** @param untilNanos when the leases of earlier versions end; later grants make the node drop everything */
    private record Unconfirmed(String node, Invalidation invalidation, long untilNanos) {}

    private record Held(Set<Long> topics, Runnable again) {}

    private final long term;
    private final long quietUntilNanos;
    private final BiConsumer<String, Invalidation> send;
    private final Map<String, Holder> holders = new TreeMap<>();
    private final List<Unconfirmed> unconfirmed = new ArrayList<>();
    private final List<Held> held = new ArrayList<>();
    private final Map<Long, Long> uncachedUntilNanos = new HashMap<>();

    /** Starts at the current nanosecond time, which is above the versions of any earlier ledger in the same term. */
    private long versions;

    /** The topics of the changes that may be committed already, although the owner's state does not have them. */
    private final Set<Long> writing = new HashSet<>();

    /** Further such changes. Their topics are computed only if a search arrives during the write. */
    private final List<Supplier<Set<Long>>> writingUnread = new ArrayList<>();

    /**
     * @param sinceNanos the time since which only this ledger's owner has granted leases
     * @param isRestart whether the owner had a predecessor in this term, whose last write may still be committed
     * @param send sends an invalidation to a node. It is sent once: if it is lost, the node's lease expires.
     */
    public SearchLedger(long term, long sinceNanos, boolean isRestart, BiConsumer<String, Invalidation> send) {
        this.term = term;
        this.quietUntilNanos = sinceNanos + GRANTED_NANOS;
        this.versions = sinceNanos;
        this.send = send;
        if (isRestart) {
            writing.add(SearchTopics.EVERYTHING);
        }
    }

    /**
     * Whether no unfinished write of this term affects a search with these topics. Otherwise, a later leader may already
     * show that write. The answer then needs a leadership check, and comes without a grant.
     */
    public boolean mayGrant(List<Long> topics) {
        writingUnread.forEach(change -> writing.addAll(change.get()));
        writingUnread.clear();
        return !SearchTopics.overlap(writing, topics);
    }

    /**
     * Records an answer that was read from the owner's current state, for a search that {@linkplain #mayGrant may get a
     * grant}.
     *
     * @param isConfirmed whether the owner has confirmed its leadership since the request, which renews the lease
     * @param topics the topics of the search; empty if the answer is not to be cached
     */
    public SearchGrant grant(String node, boolean isConfirmed, List<Long> topics, long nowNanos) {
        if (!mayGrant(topics)) {
            throw new IllegalStateException("a write in progress affects the search");
        }
        Holder holder = holders.computeIfAbsent(node, _ -> new Holder(++versions, nowNanos));
        uncachedUntilNanos.values().removeIf(until -> nowNanos - until >= 0);
        List<Long> cached = SearchTopics.overlap(uncachedUntilNanos.keySet(), topics) ? List.of() : topics;
        long added =
                cached.stream().filter(topic -> !holder.topics.contains(topic)).count();
        if (holder.topics.size() + added > MAX_TOPICS) {
            invalidate(node, holder, List.of(SearchTopics.EVERYTHING));
        }
        holder.topics.addAll(cached);
        if (isConfirmed) {
            holder.expiresNanos = nowNanos + GRANTED_NANOS;
        }
        return new SearchGrant(term, holder.version, isConfirmed, cached);
    }

    /**
     * Whether a change may be written now. If so, the owner must write it and then call {@link #written}.
     *
     * @param change computes the topics of the change, at the latest during its write; not called if nobody searches
     * @param again if the change may not be written, this runs when it should be decided again
     */
    public boolean admits(Supplier<Set<Long>> change, Runnable again, long nowNanos) {
        expire(nowNanos);
        boolean isCached = holders.values().stream().anyMatch(holder -> !holder.topics.isEmpty());
        if (isCached || !unconfirmed.isEmpty() || isQuiet(nowNanos)) {
            Set<Long> topics = change.get();
            holders.forEach((node, holder) -> invalidateAffected(node, holder, topics, nowNanos));
            if (mustWait(topics, nowNanos)) {
                held.add(new Held(topics, again));
                return false;
            }
            writing.addAll(topics);
        } else {
            writingUnread.add(change);
        }
        return true;
    }

    /** Runs {@code action} when the changes that are held now have been resumed; at once if there are none. */
    public void afterHeldChanges(Runnable action) {
        if (held.isEmpty()) {
            action.run();
        } else {
            Set<Long> topics = new HashSet<>();
            held.forEach(it -> topics.addAll(it.topics()));
            held.add(new Held(topics, action));
        }
    }

    /** The owner's state includes all changes that were admitted. */
    public void written() {
        writing.clear();
        writingUnread.clear();
    }

    /** Records that the node has applied all invalidations up to {@code version}. Call {@link #release} afterwards. */
    public void confirmed(String node, long confirmedTerm, long version) {
        if (confirmedTerm == term) {
            unconfirmed.removeIf(
                    it -> it.node().equals(node) && it.invalidation().toVersion() <= version);
        }
    }

    /** Resumes the changes that no longer have to wait. Call it regularly while {@link #holdsChanges}. */
    public void release(long nowNanos) {
        expire(nowNanos);
        List<Held> waiting = List.copyOf(held);
        held.clear();
        List<Held> released = new ArrayList<>();
        waiting.forEach(it -> (mustWait(it.topics(), nowNanos) ? held : released).add(it));
        released.forEach(it -> it.again().run());
    }

    /** The number of topics that are tracked for all nodes together. */
    public int topics() {
        return holders.values().stream()
                .mapToInt(holder -> holder.topics.size())
                .sum();
    }

    public boolean holdsChanges() {
        return !held.isEmpty();
    }

    /** A node that is forgotten gets a new version with its next grant, and so drops its cache. */
    private void expire(long nowNanos) {
        holders.values().removeIf(holder -> nowNanos - holder.expiresNanos >= 0);
        unconfirmed.removeIf(it -> nowNanos - it.untilNanos() >= 0);
    }

    private void invalidateAffected(String node, Holder holder, Set<Long> topics, long nowNanos) {
        List<Long> affected = topics.stream()
                .filter(topic -> SearchTopics.overlap(holder.topics, List.of(topic)))
                .toList();
        if (!affected.isEmpty()) {
            affected.forEach(topic -> uncachedUntilNanos.put(topic, nowNanos + UNCACHED_NANOS));
            invalidate(node, holder, affected);
        }
    }

    private void invalidate(String node, Holder holder, List<Long> topics) {
        Invalidation invalidation = new Invalidation(term, holder.version, ++versions, topics);
        holder.version = invalidation.toVersion();
        if (topics.contains(SearchTopics.EVERYTHING)) {
            holder.topics.clear();
        } else {
            topics.forEach(holder.topics::remove);
        }
        unconfirmed.add(new Unconfirmed(node, invalidation, holder.expiresNanos));
        send.accept(node, invalidation);
    }

    private boolean mustWait(Set<Long> topics, long nowNanos) {
        return !topics.isEmpty() && isQuiet(nowNanos)
                || unconfirmed.stream()
                        .anyMatch(it ->
                                SearchTopics.overlap(topics, it.invalidation().topics()));
    }

    /** Whether a lease of a predecessor may still be valid. */
    private boolean isQuiet(long nowNanos) {
        return nowNanos - quietUntilNanos < 0;
    }
}
