package io.craton.hsm.core.memory;

import io.craton.hsm.core.id.SlotId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A number of bytes that applications and tokens share. Whatever is kept in memory holds a {@link Charge}.
 *
 * <p>An application may grow while it holds at most a multiple of what then stays free. Alone it gets three quarters of
 * the budget, a second one three quarters of the rest, and so on, so that there is room left for one that needs little.
 * This is the dynamic threshold of Choudhury and Hahne (IEEE/ACM Transactions on Networking 6(2), 1998). Thread-safe.
 */
public final class MemoryBudget {
    /** A token gets seven eighths of what the other tokens leave. */
    private static final int TOKEN_FACTOR = 7;

    /** On a token that has used its share, an application may still hold this fraction of what is free. */
    private static final int SMALL_DIVISOR = 8;

    /** How much an application may hold. */
    public enum Share {
        /** Three quarters of what the others leave. */
        USUAL(3),

        /** Fifteen sixteenths, for what the application already had elsewhere and needs to continue. */
        EXTENDED(15);

        private final int factor;

        Share(int factor) {
            this.factor = factor;
        }
    }

    /**
     * The state of a budget.
     *
     * @param refusals how often it had no room
     * @param largestToken the token that holds the most
     */
    public record Use(long usedBytes, long limitBytes, long refusals, Optional<SlotId> largestToken) {}

    private final LongSupplier limitBytes;

    /** Guarded by this, like the fields below. Neither map has an entry of 0. */
    private final Map<Object, Long> byApplication = new HashMap<>();

    private final Map<SlotId, Long> byToken = new HashMap<>();
    private long usedBytes;
    private long refusals;

    /** @param limitBytes may change; lowering it takes nothing away */
    public MemoryBudget(LongSupplier limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * A new charge of 0 bytes.
     *
     * @param application equal for all charges of one application
     * @param token null if the memory belongs to no token
     */
    public Charge open(Object application, @Nullable SlotId token) {
        return new Charge(application, token);
    }

    public synchronized Use use() {
        return new Use(
                usedBytes,
                limitBytes.getAsLong(),
                refusals,
                byToken.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey));
    }

    /** Whether the application holds more than any share allows, because of charges that could not be refused. */
    public synchronized boolean isOverdrawnBy(Object application) {
        return byApplication.getOrDefault(application, 0L) > Share.EXTENDED.factor * Math.max(0, freeBytes());
    }

    private long freeBytes() {
        return limitBytes.getAsLong() - usedBytes;
    }

    private static <K> void add(Map<K, Long> accounts, K key, long bytes) {
        accounts.merge(key, bytes, (held, more) -> held + more == 0 ? null : held + more);
    }

    /** The bytes that one thing takes from the budget, until it is closed. Thread-safe. */
    public final class Charge implements AutoCloseable {
        private final Object application;
        private final @Nullable SlotId token;

        /** Guarded by the budget, like {@link #isClosed}. */
        private long bytes;

        private boolean isClosed;

        private Charge(Object application, @Nullable SlotId token) {
            this.application = application;
            this.token = token;
        }

        public long bytes() {
            synchronized (MemoryBudget.this) {
                return bytes;
            }
        }

        /** Sets the charge if the usual share has room. Lowering it always succeeds. */
        public boolean tryResize(long wantedBytes) {
            return tryResize(wantedBytes, Share.USUAL);
        }

        public boolean tryResize(long wantedBytes, Share share) {
            synchronized (MemoryBudget.this) {
                if (wantedBytes > bytes && !hasRoom(wantedBytes - bytes, share)) {
                    refusals++;
                    return false;
                }
                resize(wantedBytes);
                return true;
            }
        }

        private boolean hasRoom(long moreBytes, Share share) {
            long free = freeBytes() - moreBytes;
            long ofApplication = byApplication.getOrDefault(application, 0L) + moreBytes;
            long ofToken = token == null ? 0 : byToken.getOrDefault(token, 0L) + moreBytes;
            return ofApplication <= share.factor * free
                    && (ofToken <= Math.max(TOKEN_FACTOR, share.factor) * free
                            || ofApplication <= free / SMALL_DIVISOR);
        }

        /** Sets the charge even if there is no room, for memory that is in use already. A closed charge stays 0. */
        public void resize(long usedNowBytes) {
            synchronized (MemoryBudget.this) {
                long more = usedNowBytes - bytes;
                if (isClosed || more == 0) {
                    return;
                }
                bytes = usedNowBytes;
                usedBytes += more;
                add(byApplication, application, more);
                if (token != null) {
                    add(byToken, token, more);
                }
            }
        }

        /** Gives the bytes back. Idempotent. */
        @Override
        public void close() {
            synchronized (MemoryBudget.this) {
                resize(0);
                isClosed = true;
            }
        }
    }
}
