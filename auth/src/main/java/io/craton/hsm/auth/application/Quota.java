package io.craton.hsm.auth.application;

import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.memory.MemoryBudget;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** One application's resource usage and limits on this node. Thread-safe. */
public final class Quota {
    /** How long a request waits for memory. The application's other requests usually finish within milliseconds. */
    private static final long WAIT_MILLIS = 1_000;

    /** How often a waiting request looks whether other applications have released memory. */
    private static final long RETRY_MILLIS = 10;

    /** The heap for each byte of a frame: the request, the result and the reply, and the space between large arrays. */
    static final int HEAP_PER_BYTE = 4;

    private final Peer owner;
    private final ApplicationLimits defaults;
    private final MemoryBudget.Charge charge;

    /** Held by the request that has waited longest, so that later ones do not overtake it. */
    private final Lock turn = new ReentrantLock(true);

    /** The bytes of the frames in memory. Guarded by this. */
    private long frameBytes;

    private volatile ApplicationLimits limits;
    private final Set<RequestId> opening = ConcurrentHashMap.newKeySet();

    /** @param owner the peer without per-connection details such as its address */
    public Quota(Peer owner, ApplicationLimits limits, MemoryBudget requests) {
        this.owner = owner;
        this.limits = limits;
        this.defaults = limits;
        this.charge = requests.open(owner.owner(), null);
    }

    /** Applies the application's own limits. What it already holds is not taken away. */
    public void limitTo(ResourceLimits own) {
        limits = defaults.overriddenBy(own);
    }

    int maxConnections() {
        return limits.connections();
    }

    public Peer owner() {
        return owner;
    }

    /** For the log. */
    public String name() {
        return switch (owner) {
            case Peer.Named(String name, String _, long _) -> "the application " + name;
            case Peer.Operator(String name) -> "the operator " + name;
        };
    }

    /** Reserves memory for a request, waiting briefly if necessary. Returns false if the quota is exhausted. */
    public boolean reserve(int bytes) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
        try {
            if (!turn.tryLock(WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
                return false;
            }
            try {
                return awaitRoom(bytes, deadlineNanos);
            } finally {
                turn.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized boolean awaitRoom(int bytes, long deadlineNanos) throws InterruptedException {
        while (!tryReserve(bytes)) {
            if (System.nanoTime() - deadlineNanos >= 0) {
                return false;
            }
            wait(RETRY_MILLIS);
        }
        return true;
    }

    /** Reserves memory at once, within both the application's limit and the budget of the node. */
    public synchronized boolean tryReserve(int bytes) {
        long wanted = frameBytes + bytes;
        if (wanted > limits.requestBytes() || !charge.tryResize(wanted * HEAP_PER_BYTE)) {
            return false;
        }
        frameBytes = wanted;
        return true;
    }

    public synchronized void release(int bytes) {
        frameBytes -= bytes;
        charge.resize(frameBytes * HEAP_PER_BYTE);
        notifyAll();
    }

    /**
     * Registers a request that is about to open a session. The caller must always call {@link #opened} afterwards.
     *
     * @return all such requests, including this one; sessions that they open meanwhile must not be counted twice
     */
    public Set<RequestId> opens(RequestId request) {
        opening.add(request);
        return Set.copyOf(opening);
    }

    public void opened(RequestId request) {
        opening.remove(request);
    }

    /** Whether this number of sessions is within the limit. */
    public boolean mayOpen(int sessions) {
        return sessions <= limits.sessions();
    }
}
