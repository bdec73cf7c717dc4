package io.craton.hsm.core.tls;

import java.net.InetAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Decides which connections one listener keeps; every TCP listener has one. A connection is anonymous until its client
 * has shown a credential. Anonymous connections have a limit of their own, at which the address with the most of them
 * loses its oldest. Silent connections therefore cannot lock others out, and cannot displace identified clients.
 * Thread-safe.
 */
public final class OpenConnections {
    /** The usual limit for anonymous connections. Each holds buffers of 40 to 100 KiB, and perhaps a thread. */
    public static final int MAX = 256;

    /** The limit for anonymous connections of one address at the operators' ports, where they can stay open. */
    public static final int MAX_PER_SOURCE = 64;

    private record Anonymous(String source, Runnable close) {}

    private final int maxAnonymous;
    private final int maxPerSource;
    private final int maxIdentified;

    /** Oldest first. */
    private final SequencedMap<Object, Anonymous> anonymous = new LinkedHashMap<>();

    private final Map<String, Integer> countsBySource = new HashMap<>();
    private final Set<Object> identified = new HashSet<>();

    public OpenConnections(int maxAnonymous, int maxPerSource, int maxIdentified) {
        this.maxAnonymous = maxAnonymous;
        this.maxPerSource = maxPerSource;
        this.maxIdentified = maxIdentified;
    }

    /** For a port at which clients can also work without a certificate. */
    public static OpenConnections ofOperators() {
        return new OpenConnections(MAX, MAX_PER_SOURCE, MAX);
    }

    /** For a port between nodes. Members have no limit, so that their dead connections cannot lock them out. */
    public static OpenConnections ofMembers() {
        return new OpenConnections(MAX, MAX, Integer.MAX_VALUE);
    }

    /**
     * Counts a new connection, and closes another one if a limit is exceeded.
     *
     * @param connection a unique key for the connection
     * @param close closes the connection without blocking; called on the thread that opens a later one
     */
    public void opened(Object connection, InetAddress source, Runnable close) {
        surplus(connection, new Anonymous(AddressBlock.ofClient(source), close))
                .ifPresent(surplus -> surplus.close().run());
    }

    private synchronized Optional<Anonymous> surplus(Object connection, Anonymous opened) {
        closed(connection);
        anonymous.put(connection, opened);
        if (countsBySource.merge(opened.source(), 1, Integer::sum) <= maxPerSource
                && anonymous.size() <= maxAnonymous) {
            return Optional.empty();
        }
        int most = Collections.max(countsBySource.values());
        return anonymous.entrySet().stream()
                .filter(each -> countsBySource.getOrDefault(each.getValue().source(), 0) == most)
                .findFirst()
                .map(Map.Entry::getKey)
                .flatMap(this::removeAnonymous);
    }

    private Optional<Anonymous> removeAnonymous(Object connection) {
        Optional<Anonymous> removed = Optional.ofNullable(anonymous.remove(connection));
        removed.ifPresent(it -> countsBySource.computeIfPresent(it.source(), (_, n) -> n == 1 ? null : n - 1));
        return removed;
    }

    /**
     * Records that the client has shown a valid credential. The connection is then never displaced.
     *
     * @return false if the connection is closed, or stays anonymous because there are too many identified ones
     */
    public synchronized boolean identified(Object connection) {
        if (!isFull() && removeAnonymous(connection).isPresent()) {
            identified.add(connection);
        }
        return identified.contains(connection);
    }

    /** Whether the limit for identified connections is reached. */
    public synchronized boolean isFull() {
        return identified.size() >= maxIdentified;
    }

    /** Idempotent. */
    public synchronized void closed(Object connection) {
        var _ = removeAnonymous(connection);
        identified.remove(connection);
    }
}
