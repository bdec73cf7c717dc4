package io.craton.hsm.actors.edge.session;

import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.SessionHandle;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The sessions of one application that had nothing in the journal after it moved here, and that it has not used since.
 * A search or logout need not take them over, which would cost a write for each. Thread-safe.
 */
final class EmptySessions {
    /** @param isRead false while the journal is being read */
    private record Mark(long moves, boolean isRead) {}

    private final Map<SessionHandle, Mark> marks = new ConcurrentHashMap<>();
    private final Lock reading = new ReentrantLock();

    boolean contains(SessionHandle session, Call call) {
        return marks.get(session) instanceof Mark mark && mark.isRead() && mark.moves() >= call.moves();
    }

    /** Call when a copy of the session is started, after the residency has it. */
    void remove(SessionHandle session) {
        marks.remove(session);
    }

    /**
     * Reads as many sessions as the deadline allows.
     *
     * @param missing the sessions that have no current copy here, and are not known to be empty
     * @param isEmpty reads a replica that has everything that was committed before the application's move
     */
    void discover(Call call, Supplier<List<SessionHandle>> missing, Predicate<SessionHandle> isEmpty) {
        try {
            if (!reading.tryLock(call.remainingNanos(), TimeUnit.NANOSECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        try {
            marks.values().removeIf(mark -> mark.moves() < call.moves() || !mark.isRead());
            // A copy that starts meanwhile either removes its mark, or is absent from the second list.
            Mark unread = new Mark(call.moves(), false);
            missing.get().forEach(session -> marks.put(session, unread));
            for (SessionHandle session : missing.get()) {
                if (call.remainingNanos() > 0 && isEmpty.test(session)) {
                    marks.replace(session, unread, new Mark(call.moves(), true));
                }
            }
        } finally {
            reading.unlock();
        }
    }
}
