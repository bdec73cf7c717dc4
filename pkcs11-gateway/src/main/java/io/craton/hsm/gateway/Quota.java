package io.craton.hsm.gateway;

import io.craton.hsm.actors.Peer;
import io.craton.hsm.core.application.ResourceLimits;
import io.craton.hsm.core.id.RequestId;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** One application's resource usage and limits on this node. Thread-safe. */
final class Quota {
    /** How long a request waits for memory. The application's other requests usually finish within milliseconds. */
    private static final long WAIT_MILLIS = 1_000;

    private final Peer owner;
    private final ApplicationLimits defaults;
    private final Memory memory;
    private volatile ApplicationLimits limits;
    private final Set<RequestId> opening = ConcurrentHashMap.newKeySet();

    /** The bytes that are left. They are negative for a while if the limit is lowered. */
    private static final class Memory extends Semaphore {
        private static final long serialVersionUID = 1L;

        Memory(int bytes) {
            super(bytes, true);
        }

        void grow(int bytes) {
            if (bytes < 0) {
                reducePermits(-bytes);
            } else {
                release(bytes);
            }
        }
    }

    /** @param owner the peer without per-connection details such as its address */
    Quota(Peer owner, ApplicationLimits limits) {
        this.owner = owner;
        this.limits = limits;
        this.defaults = limits;
        this.memory = new Memory(limits.requestBytes());
    }

    /** Applies the application's own limits. What it already holds is not taken away. */
    synchronized void limitTo(ResourceLimits own) {
        ApplicationLimits next = defaults.overriddenBy(own);
        memory.grow(next.requestBytes() - limits.requestBytes());
        limits = next;
    }

    int maxConnections() {
        return limits.connections();
    }

    Peer owner() {
        return owner;
    }

    /** For the log. */
    String name() {
        return switch (owner) {
            case Peer.LocalUser(int uid, long _, String _) -> "user " + Integer.toUnsignedString(uid);
            case Peer.Named(String name, String _, long _) -> "the application " + name;
            case Peer.Operator(String name) -> "the operator " + name;
        };
    }

    /** Reserves memory for a request, waiting briefly if necessary. Returns false if the quota is exhausted. */
    boolean reserve(int bytes) {
        try {
            return memory.tryAcquire(bytes, WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    void release(int bytes) {
        memory.release(bytes);
    }

    /**
     * Registers a request that is about to open a session. The caller must always call {@link #opened} afterwards.
     *
     * @return all such requests, including this one; sessions that they open meanwhile must not be counted twice
     */
    Set<RequestId> opens(RequestId request) {
        opening.add(request);
        return Set.copyOf(opening);
    }

    void opened(RequestId request) {
        opening.remove(request);
    }

    /** Whether this number of sessions is within the limit. */
    boolean mayOpen(int sessions) {
        return sessions <= limits.sessions();
    }
}
