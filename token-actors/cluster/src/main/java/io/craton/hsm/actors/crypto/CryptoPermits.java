package io.craton.hsm.actors.crypto;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.OwnerId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A fixed number of permits for work that runs on the caller's thread. Taking a free permit needs no lock. Waiting requests are served in turn,
 * first by owner and then by application, regardless of how many each has queued. Thread-safe.
 */
final class CryptoPermits {
    /**
     * How many new requests may take a permit ahead of the first waiter. Without this, permits would sit idle while a
     * thread wakes up, which takes as long as a signature.
     */
    static final int MAX_OVERTAKING = 16;

    private final int total;
    private final int maxWaitingEach;
    private final AtomicInteger free;

    /** How often the current first waiter has been overtaken. */
    private final AtomicInteger overtaking = new AtomicInteger();

    private final ReentrantLock lock = new ReentrantLock();

    /**
     * Waiters by owner and application, guarded by the lock. The first request of the first owner's first application
     * is next.
     */
    private final SequencedMap<OwnerId, SequencedMap<ApplicationId, Deque<Waiter>>> waiting = new LinkedHashMap<>();

    /** The only waiter that may take a permit. Written under the lock. */
    private volatile @Nullable Waiter next;

    /** The result of requesting a permit. */
    enum Admission {
        /** The caller holds a permit and must call {@link CryptoPermits#leave}. */
        ADMITTED,
        /** The application already has the maximum number of waiting requests. */
        QUEUE_FULL,
        /** No permit was free before the deadline, or the thread was interrupted. */
        TIMED_OUT
    }

    private static final class Waiter {
        final ApplicationId application;
        final Thread thread = Thread.currentThread();

        Waiter(ApplicationId application) {
            this.application = application;
        }
    }

    /** @param maxWaitingEach requests of one application that may wait */
    CryptoPermits(int total, int maxWaitingEach) {
        this.total = total;
        this.maxWaitingEach = maxWaitingEach;
        this.free = new AtomicInteger(total);
    }

    /** Waits for a permit until {@code deadlineNanos}, in terms of {@link System#nanoTime}. */
    Admission enter(ApplicationId application, long deadlineNanos) {
        if (take()) {
            if (next == null || overtaking.incrementAndGet() <= MAX_OVERTAKING) {
                return Admission.ADMITTED;
            }
            leave();
        }
        Waiter waiter = new Waiter(application);
        if (!join(waiter)) {
            return Admission.QUEUE_FULL;
        }
        try {
            return await(waiter, deadlineNanos);
        } finally {
            depart(waiter);
        }
    }

    private boolean take() {
        int now = free.get();
        while (now > 0) {
            int seen = free.compareAndExchange(now, now - 1);
            if (seen == now) {
                return true;
            }
            now = seen;
        }
        return false;
    }

    void leave() {
        free.incrementAndGet();
        wakeNext();
    }

    private void wakeNext() {
        Waiter waiter = next;
        if (waiter != null) {
            LockSupport.unpark(waiter.thread);
        }
    }

    private Admission await(Waiter waiter, long deadlineNanos) {
        while (next != waiter || !take()) {
            long left = deadlineNanos - System.nanoTime();
            if (left <= 0 || Thread.currentThread().isInterrupted()) {
                return Admission.TIMED_OUT;
            }
            LockSupport.parkNanos(this, left);
        }
        return Admission.ADMITTED;
    }

    private boolean join(Waiter waiter) {
        lock.lock();
        try {
            Deque<Waiter> own = waiting.computeIfAbsent(waiter.application.owner(), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(waiter.application, _ -> new ArrayDeque<>());
            if (own.size() == maxWaitingEach) {
                return false;
            }
            own.add(waiter);
            if (next == null) {
                next = waiter;
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Removes a waiter. If it was first, the next owner's waiter becomes first. */
    private void depart(Waiter waiter) {
        lock.lock();
        try {
            OwnerId owner = waiter.application.owner();
            SequencedMap<ApplicationId, Deque<Waiter>> applications = Objects.requireNonNull(waiting.get(owner));
            Deque<Waiter> own = Objects.requireNonNull(applications.get(waiter.application));
            own.remove(waiter);
            if (next == waiter) {
                applications.putLast(waiter.application, own);
                waiting.putLast(owner, applications);
            }
            if (own.isEmpty()) {
                applications.remove(waiter.application);
            }
            if (applications.isEmpty()) {
                waiting.remove(owner);
            }
            if (next == waiter) {
                next = waiting.isEmpty()
                        ? null
                        : waiting.firstEntry()
                                .getValue()
                                .firstEntry()
                                .getValue()
                                .getFirst();
                overtaking.set(0);
            }
        } finally {
            lock.unlock();
        }
        // A permit may have been released while no running thread could take it.
        if (free.get() > 0) {
            wakeNext();
        }
    }

    int taken() {
        return total - free.get();
    }

    int waiting() {
        lock.lock();
        try {
            return waiting.values().stream()
                    .flatMap(applications -> applications.values().stream())
                    .mapToInt(Deque::size)
                    .sum();
        } finally {
            lock.unlock();
        }
    }
}
