package io.craton.hsm.core.session;

import java.util.TreeSet;

/**
 * The numbers of the requests that a copy of a session has executed. The session keeps only its latest results, and
 * other threads can displace all of them within milliseconds. This set tells a slow first attempt from a repeat whose
 * result is gone. Not thread-safe.
 */
final class ExecutedRequests {
    private final TreeSet<Long> executed;

    /** Nothing is known about lower numbers. */
    private long floor;

    ExecutedRequests(SessionState state) {
        this.executed = new TreeSet<>(state.results().keySet());
        this.floor = executed.size() >= SessionLimits.MAX_RESULTS ? executed.first() : 0;
    }

    int size() {
        return executed.size();
    }

    boolean isCertainlyNew(long sequence) {
        return sequence >= floor && !executed.contains(sequence);
    }

    /** @param oldestUnanswered the application does not wait for requests with lower numbers */
    void add(long sequence, long oldestUnanswered) {
        executed.add(sequence);
        floor = Math.max(floor, oldestUnanswered);
        while (!executed.isEmpty()
                && (executed.first() < floor || executed.size() > SessionLimits.MAX_EXECUTED_REQUESTS)) {
            floor = Math.max(floor, executed.removeFirst() + 1);
        }
    }
}
