package io.craton.hsm.core.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Decides which connections one listener keeps; every TCP listener has one. A connection is anonymous until its client
 * has shown a credential. It then has a deadline, and the memory that it holds is charged to a budget that only the
 * anonymous connections of this listener share. When the budget is full, the address with the most of them loses its
 * oldest. So a newcomer is never refused, and an identified client is never displaced. Thread-safe.
 */
public final class OpenConnections {
    /** The usual size of the budget, in connections. */
    public static final int MAX = 256;

    /** The limit for anonymous connections of one address at the operators' ports, where they can stay open. */
    public static final int MAX_PER_SOURCE = 64;

    /** What every anonymous connection is charged for its TLS engine and buffers, on and off the heap. */
    public static final int CONNECTION_BYTES = 64 << 10;

    /** The most for one connection: room for the first 128 requests of a client whose credential is being checked. */
    public static final int MAX_BYTES_EACH = 2 << 20;

    /** From accepting a connection to the end of its response. It includes checking a password with a directory. */
    public static final Duration DEADLINE = Duration.ofSeconds(20);

    /** An ordinary request holds less. */
    private static final int HEAVY_BYTES = 256 << 10;

    /** A connection counts this many times against its address, unless a client there has recently shown a credential. */
    private static final int UNKNOWN_SOURCE_WEIGHT = 32;

    private static final int MAX_KNOWN_SOURCES = 1_024;

    private static final ScheduledExecutorService TIMER = timer();
    private static final LongAdder EVICTED = new LongAdder();

    private static final class Entry {
        final Object key;
        final String source;
        final Runnable close;
        long bytes;
        int requests;

        /** Whether all its requests were answered. */
        boolean isIdle;

        /** Counts the deadlines, so that one that was replaced has no effect. */
        long round;

        /** Null if the client has a credential, and only lacks a place among the identified. */
        @Nullable
        Future<?> deadline;

        /** The latest step of its handshake. */
        @Nullable
        HandshakeTask handshake;

        Entry(Object key, String source, Runnable close) {
            this.key = key;
            this.source = source;
            this.close = close;
        }

        void evict() {
            EVICTED.increment();
            close.run();
        }

        long heavyBytes() {
            return bytes > HEAVY_BYTES ? bytes : 0;
        }
    }

    private final long maxBytes;
    private final int maxPerSource;
    private final int maxIdentified;
    private final Duration deadline;

    /** Oldest first. */
    private final SequencedMap<Object, Entry> anonymous = new LinkedHashMap<>();

    private final Map<String, Integer> countsBySource = new HashMap<>();
    private final Map<Object, Entry> identified = new HashMap<>();

    /** The addresses of identified clients, the latest last. They often open many connections at once. */
    private final SequencedSet<String> knownSources = new LinkedHashSet<>();

    private long usedBytes;

    /** The part of {@link #usedBytes} that heavy connections hold. */
    private long heavyBytes;

    /** @param maxAnonymous the budget, in units of {@link #CONNECTION_BYTES} */
    public OpenConnections(int maxAnonymous, int maxPerSource, int maxIdentified, Duration deadline) {
        this.maxBytes = (long) maxAnonymous * CONNECTION_BYTES;
        this.maxPerSource = maxPerSource;
        this.maxIdentified = maxIdentified;
        this.deadline = deadline;
    }

    /** With the usual deadline, and with no limit for one address, which may be that of a load balancer. */
    public static OpenConnections of(int maxAnonymous, int maxIdentified) {
        return new OpenConnections(maxAnonymous, maxAnonymous, maxIdentified, DEADLINE);
    }

    /** For a port at which operators can also work without a certificate. */
    public static OpenConnections ofOperators() {
        return new OpenConnections(MAX / 2, MAX_PER_SOURCE, MAX, DEADLINE);
    }

    /** For a port between nodes. Members have no limit, so that their dead connections cannot lock them out. */
    public static OpenConnections ofMembers() {
        return of(MAX, Integer.MAX_VALUE);
    }

    /** How many connections the listeners of this process have closed for a limit or a deadline. */
    public static long evicted() {
        return EVICTED.sum();
    }

    private static ScheduledExecutorService timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1,
                Thread.ofPlatform().daemon().name("craton-connection-deadlines").factory());
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /**
     * Counts a new connection, and closes others if a limit is exceeded.
     *
     * @param connection a key for the connection; an anonymous one that has the same key is closed
     * @param close closes the connection without blocking; called on any thread
     * @return does what {@link #closed} does, unless the key belongs to a later connection by then
     */
    public Runnable opened(Object connection, InetAddress source, Runnable close) {
        Entry opened = new Entry(connection, AddressBlock.ofClient(source), close);
        List<Entry> surplus = new ArrayList<>();
        synchronized (this) {
            Optional.ofNullable(anonymous.get(connection)).ifPresent(surplus::add);
            closed(connection);
            anonymous.put(connection, opened);
            resize(opened, CONNECTION_BYTES);
            restartDeadline(opened);
            if (countsBySource.merge(opened.source, 1, Integer::sum) > maxPerSource) {
                surplus.add(removeOldest(it -> it.source.equals(opened.source)));
            }
            makeRoom(surplus);
        }
        surplus.forEach(Entry::evict);
        return () -> ended(opened);
    }

    private synchronized void ended(Entry it) {
        if (it.equals(anonymous.get(it.key)) || it.equals(identified.get(it.key))) {
            closed(it.key);
        }
    }

    /**
     * Runs the delegated tasks of a connection's engine when its address has its turn, and waits for them.
     *
     * @throws IOException if the connection is displaced, is closed or reaches its deadline first
     */
    public void continueHandshake(Object connection, SSLEngine engine) throws IOException {
        queueHandshake(connection, () -> HandshakeTask.runDelegatedTasks(engine))
                .await();
    }

    private synchronized HandshakeTask queueHandshake(Object connection, Runnable step) throws ClosedChannelException {
        Entry it = anonymous.getOrDefault(connection, identified.get(connection));
        if (it == null) {
            throw new ClosedChannelException();
        }
        it.handshake = new HandshakeTask(step, List.of(this, it.source), it.handshake != null);
        return it.handshake;
    }

    /**
     * Charges memory that a connection holds, until all its requests are answered. This closes connections if a limit is
     * exceeded. It has no effect on a connection that is identified or closed.
     *
     * @param bytes negative for memory that was released
     */
    public void charge(Object connection, long bytes) {
        List<Entry> surplus = new ArrayList<>();
        synchronized (this) {
            Entry it = limited(connection);
            if (it != null) {
                resize(it, Math.max(CONNECTION_BYTES, it.bytes + bytes));
                if (it.bytes > MAX_BYTES_EACH) {
                    surplus.add(remove(it));
                }
                makeRoom(surplus);
            }
        }
        surplus.forEach(Entry::evict);
    }

    /** Releases input that was thrown away, unless another request may still hold the buffers that it arrived in. */
    public synchronized void discarded(Object connection, long bytes) {
        Entry it = limited(connection);
        if (it != null && it.requests == 1) {
            resize(it, Math.max(CONNECTION_BYTES, it.bytes - bytes));
        }
    }

    /** A request on an idle connection gets a new deadline. Requests that overlap share the deadline of the first. */
    public synchronized void requestBegan(Object connection) {
        Entry it = limited(connection);
        if (it != null) {
            it.requests++;
            if (it.isIdle) {
                it.isIdle = false;
                restartDeadline(it);
            }
        }
    }

    /** @param isAnswered whether the whole response was sent; after the last one, the connection is idle */
    public synchronized void requestEnded(Object connection, boolean isAnswered) {
        Entry it = limited(connection);
        if (it != null && --it.requests == 0 && isAnswered) {
            it.isIdle = true;
            resize(it, CONNECTION_BYTES);
            restartDeadline(it);
        }
    }

    /**
     * Records that the client has shown a valid credential. The connection then has no deadline and is not charged.
     *
     * @return false if the connection is closed, or can still be displaced because there are too many identified ones
     */
    public synchronized boolean identified(Object connection) {
        Entry it = anonymous.get(connection);
        if (it == null) {
            return identified.containsKey(connection);
        }
        knownSources.addLast(it.source);
        if (knownSources.size() > MAX_KNOWN_SOURCES) {
            knownSources.removeFirst();
        }
        if (isFull()) {
            cancelDeadline(it);
            resize(it, CONNECTION_BYTES);
            return false;
        }
        identified.put(connection, remove(it));
        return true;
    }

    /** Whether the limit for identified connections is reached. */
    public synchronized boolean isFull() {
        return identified.size() >= maxIdentified;
    }

    /** What the anonymous connections are charged together. */
    public synchronized long anonymousBytes() {
        return usedBytes;
    }

    /** Idempotent. */
    public synchronized void closed(Object connection) {
        Entry it = anonymous.get(connection);
        if (it != null) {
            var _ = remove(it);
        }
        identified.remove(connection);
    }

    private @Nullable Entry limited(Object connection) {
        Entry it = anonymous.get(connection);
        return it == null || it.deadline == null ? null : it;
    }

    /**
     * Heavy and light connections can each count on half of the budget. Otherwise a few heavy ones would displace all
     * handshakes, or silent ones every client that starts with many requests.
     */
    private void makeRoom(List<Entry> surplus) {
        while (usedBytes > maxBytes) {
            boolean isHeavy = heavyBytes > maxBytes / 2;
            surplus.add(removeOldest(it -> (it.heavyBytes() > 0) == isHeavy));
        }
    }

    /** Removes the oldest candidate of the address that has the most connections, by their weight. */
    private Entry removeOldest(Predicate<Entry> isCandidate) {
        Entry oldest = null;
        int most = 0;
        for (Entry each : anonymous.values()) {
            int count = countsBySource.getOrDefault(each.source, 0)
                    * (knownSources.contains(each.source) ? 1 : UNKNOWN_SOURCE_WEIGHT);
            if (count > most && isCandidate.test(each)) {
                oldest = each;
                most = count;
            }
        }
        return remove(Objects.requireNonNull(oldest));
    }

    private Entry remove(Entry it) {
        anonymous.remove(it.key);
        countsBySource.computeIfPresent(it.source, (_, n) -> n == 1 ? null : n - 1);
        Optional.ofNullable(it.handshake).ifPresent(HandshakeTask::cancel);
        resize(it, 0);
        cancelDeadline(it);
        return it;
    }

    private void resize(Entry it, long bytes) {
        usedBytes += bytes - it.bytes;
        heavyBytes -= it.heavyBytes();
        it.bytes = bytes;
        heavyBytes += it.heavyBytes();
    }

    private static void cancelDeadline(Entry it) {
        it.round++;
        if (it.deadline != null) {
            it.deadline.cancel(false);
            it.deadline = null;
        }
    }

    private void restartDeadline(Entry it) {
        cancelDeadline(it);
        long round = it.round;
        it.deadline = TIMER.schedule(() -> expire(it, round), deadline.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void expire(Entry it, long round) {
        synchronized (this) {
            if (it.round != round) {
                return;
            }
            var _ = remove(it);
        }
        it.evict();
    }
}
