package io.craton.hsm.listener;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the HTTP/2 requests that clients with a credential have open at one port. Each takes some kilobytes while it
 * waits for a thread, and no application's budget knows of it yet. At the limit, the connections of an address that has
 * more than its share may keep only a few requests open. Jetty refuses further ones with REFUSED_STREAM, which a client
 * may repeat (RFC 9113, section 8.7). Thread-safe.
 */
final class OpenStreams {
    static final int MAX_STREAMS = 4_096;

    /** What one connection may have open. Jetty announces this number. */
    static final int PER_CONNECTION = 128;

    /** The same at the limit, so that every connection can still make progress. */
    static final int PER_CONNECTION_WHEN_FULL = 2;

    private final Map<String, Integer> countsBySource = new ConcurrentHashMap<>();
    private final AtomicInteger total = new AtomicInteger();

    /**
     * Counts streams that have opened or ended.
     *
     * @param change positive if they have opened, and never 0
     * @return how many streams a connection from this address may now have
     */
    int add(String source, int change) {
        Integer own = countsBySource.merge(source, change, (before, more) -> before + more == 0 ? null : before + more);
        boolean isFull = total.addAndGet(change) >= MAX_STREAMS;
        return isFull && own != null && own * countsBySource.size() >= MAX_STREAMS
                ? PER_CONNECTION_WHEN_FULL
                : PER_CONNECTION;
    }
}
