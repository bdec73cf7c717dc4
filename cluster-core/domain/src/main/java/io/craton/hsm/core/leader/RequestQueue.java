package io.craton.hsm.core.leader;

import io.craton.hsm.core.RoundRobinQueue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The requests that a token has admitted, and their steps that are ready to run. Only new requests are refused. A step
 * of an admitted request, or of the token's own work, is always accepted.
 *
 * <p>A request is admitted while its sender holds less than what is still free, in number and in bytes. One sender
 * therefore gets at most half of the queue, and each further one leaves room for the next (the dynamic threshold of
 * Choudhury and Hahne, 1998). Not thread-safe.
 */
public final class RequestQueue {
    /** @param bytes the last request that is admitted may exceed it, so that no request is too large to get in */
    public record Limits(int requests, long bytes) {
        /** A sender's half has room for the connections of three gateways, and takes four writes to work off. */
        public static final Limits DEFAULT = new Limits(2_048, 8L << 20);
    }

    /**
     * What the queue knows about a request.
     *
     * @param sender requests with equal senders have one share
     * @param isRead reads take turns by sender, also during a write; all other requests keep the order of their arrival
     */
    public record Request(Object sender, long bytes, boolean isRead) {}

    /** An admitted request. It counts until none of its steps is waiting or running. */
    static final class Ticket {
        private final Request request;
        private int holders;

        private Ticket(Request request) {
            this.request = request;
        }
    }

    private record Usage(int requests, long bytes) {
        static final Usage NONE = new Usage(0, 0);

        Usage plus(Usage other) {
            return new Usage(requests + other.requests, bytes + other.bytes);
        }
    }

    private final Limits limits;
    private final Map<Object, Usage> bySender = new HashMap<>();
    private final Deque<Runnable> ordered = new ArrayDeque<>();

    private final RoundRobinQueue<Runnable> reads = new RoundRobinQueue<>();

    private Usage total = Usage.NONE;
    private @Nullable Ticket running;

    RequestQueue(Limits limits) {
        this.limits = limits;
    }

    /** Queues the first step of a request. Returns false, and keeps nothing, if its sender has used up its share. */
    boolean offer(Request request, Runnable task) {
        Usage own = bySender.getOrDefault(request.sender(), Usage.NONE);
        if (own.requests() >= limits.requests() - total.requests() || own.bytes() >= limits.bytes() - total.bytes()) {
            return false;
        }
        count(request, 1);
        Ticket ticket = new Ticket(request);
        ticket.holders++;
        add(ticket, task);
        return true;
    }

    private void count(Request request, int sign) {
        Usage change = new Usage(sign, sign * request.bytes());
        total = total.plus(change);
        if (bySender.merge(request.sender(), change, Usage::plus).requests() == 0) {
            bySender.remove(request.sender());
        }
    }

    /**
     * Keeps the request of the running step admitted, until the result is passed to {@link #add} or {@link #run}.
     *
     * @return null if no request is running
     */
    @Nullable
    Ticket hold() {
        if (running != null) {
            running.holders++;
        }
        return running;
    }

    /** Queues a step of the request that is held, or with null of the token's own work. */
    void add(@Nullable Ticket held, Runnable task) {
        Runnable step = () -> run(held, task);
        if (held != null && held.request.isRead()) {
            reads.add(held.request.sender(), step);
        } else {
            ordered.add(step);
        }
    }

    /** Runs such a step at once. */
    void run(@Nullable Ticket held, Runnable task) {
        Ticket outer = running;
        running = held;
        task.run();
        running = outer;
        if (held != null && --held.holders == 0) {
            count(held.request, -1);
        }
    }

    boolean hasReads() {
        return !reads.isEmpty();
    }

    /** Runs one step of a read, of which there must be one. */
    void runRead() {
        reads.next().run();
    }

    boolean hasOrdered() {
        return !ordered.isEmpty();
    }

    /** Runs the oldest of the other steps, of which there must be one. */
    void runOrdered() {
        ordered.remove().run();
    }

    int admitted() {
        return total.requests();
    }
}
