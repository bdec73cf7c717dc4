package io.craton.hsm.ops.keyring.unseal;

import io.craton.hsm.core.tls.AddressBlock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Bounds wrong passphrases and shares without letting strangers delay the holders. An address has five attempts,
 * whatever others do. After that it has one a minute, and all such addresses together have one in two seconds. Attempts
 * run one at a time, those from the address and network with the fewest failures first. Nothing is locked for good,
 * because anyone could then keep a cluster sealed. Thread-safe.
 */
final class GuessLimiter {
    static final int SOURCE_BURST = 5;
    static final Duration SOURCE_INTERVAL = Duration.ofMinutes(1);
    static final Duration TOTAL_INTERVAL = Duration.ofSeconds(2);

    /** The failures of an address are forgotten after this time without an attempt. */
    static final Duration MEMORY = Duration.ofHours(1);

    /** The address or network without an attempt for the longest time is forgotten. */
    static final int MAX_SOURCES = 32_768;

    /** An attempt counts as failed from its start, so that simultaneous ones get no advantage. */
    private record Failures(int count, long lastNanos) {}

    private final LongSupplier nanos;
    private final SequencedMap<String, Failures> failures = new LinkedHashMap<>();

    /** Oldest first. Each has a thread that waits for its turn. */
    private final List<Attempt> waiting = new ArrayList<>();

    private boolean isBusy;

    /** When the next attempt of an address that has used up its first ones is allowed. */
    private long totalFreeAt;

    GuessLimiter(LongSupplier nanos) {
        this.nanos = nanos;
        this.totalFreeAt = nanos.getAsLong();
    }

    /** An attempt of one address. It must be closed. */
    final class Attempt implements AutoCloseable {
        private final List<String> sources;
        private final Duration delay;
        private boolean hasTurn;
        private boolean isWrong;

        private Attempt(List<String> sources, Duration delay) {
            this.sources = sources;
            this.delay = delay;
        }

        /** How long the address must wait before it tries again; zero if this attempt is allowed. */
        Duration delay() {
            return delay;
        }

        /** Waits until no other attempt runs and none deserves to go first. False after the timeout. */
        boolean awaitTurn(Duration timeout) throws InterruptedException {
            hasTurn = take(this, System.nanoTime() + timeout.toNanos());
            return hasTurn;
        }

        void wrong() {
            isWrong = true;
        }

        @Override
        public void close() {
            end(this);
        }
    }

    synchronized Attempt begin(InetAddress address) {
        long now = nanos.getAsLong();
        String client = AddressBlock.ofClient(address);
        Failures own = of(client);
        if (own.count() >= SOURCE_BURST) {
            long wait = Math.max(own.lastNanos() + SOURCE_INTERVAL.toNanos() - now, totalFreeAt - now);
            if (wait > 0) {
                return new Attempt(List.of(), Duration.ofNanos(wait));
            }
            totalFreeAt = now + TOTAL_INTERVAL.toNanos();
        }
        List<String> sources = List.of(client, AddressBlock.ofSite(address));
        sources.forEach(
                source -> failures.putLast(source, new Failures(of(source).count() + 1, now)));
        while (failures.size() > MAX_SOURCES) {
            failures.pollFirstEntry();
        }
        return new Attempt(sources, Duration.ZERO);
    }

    private Failures of(String source) {
        Failures known = failures.get(source);
        return known == null || nanos.getAsLong() - known.lastNanos() >= MEMORY.toNanos() ? new Failures(0, 0) : known;
    }

    private int suspicion(Attempt attempt) {
        return attempt.sources.stream().mapToInt(source -> of(source).count()).sum();
    }

    private synchronized boolean take(Attempt attempt, long deadlineNanos) throws InterruptedException {
        waiting.add(attempt);
        try {
            while (isBusy || Collections.min(waiting, Comparator.comparingInt(this::suspicion)) != attempt) {
                long left = deadlineNanos - System.nanoTime();
                if (left <= 0) {
                    return false;
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            isBusy = true;
            return true;
        } finally {
            waiting.remove(attempt);
            notifyAll();
        }
    }

    private synchronized void end(Attempt attempt) {
        if (!attempt.isWrong) {
            attempt.sources.forEach(source -> failures.computeIfPresent(
                    source, (_, known) -> new Failures(Math.max(0, known.count() - 1), known.lastNanos())));
        }
        if (attempt.hasTurn) {
            isBusy = false;
        }
        notifyAll();
    }
}
