package io.craton.hsm.listener;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

/** Lets few requests of one anonymous connection run at a time. The others wait without a thread. Thread-safe. */
final class RequestQueue {
    static final int MAX_RUNNING = 4;

    /** Bounded by what the connection is charged for each of them. */
    private final Queue<Runnable> waiting = new ArrayDeque<>();

    private int running;
    private boolean isReleased;

    /**
     * Returns whether the request may run now. In either case, {@link #leave} must follow its end.
     *
     * @param start otherwise starts it later; must not block
     */
    synchronized boolean enter(Runnable start) {
        if (isReleased || running < MAX_RUNNING) {
            running++;
            return true;
        }
        waiting.add(start);
        return false;
    }

    void leave() {
        Runnable next;
        synchronized (this) {
            next = waiting.poll();
            running -= next == null ? 1 : 0;
        }
        if (next != null) {
            next.run();
        }
    }

    /** Lifts the limit. */
    void releaseAll() {
        List<Runnable> released;
        synchronized (this) {
            isReleased = true;
            released = List.copyOf(waiting);
            waiting.clear();
        }
        released.forEach(Runnable::run);
    }
}
