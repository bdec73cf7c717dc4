package io.craton.hsm.core.session;

import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.token.TokenCommand.CloseParkedSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The sessions that applications have closed on one node and may soon reuse (ADR 15). For the token they are still
 * open. A parked session is either resumed or expires, never both, so the node never closes a session that is in use.
 *
 * <p>Times are on the node's monotonic clock and must not decrease. Not thread-safe.
 */
public final class ParkedSessions {
    /** How long a session stays parked. It bounds how long others see a session that its application has closed. */
    public static final Duration LIFETIME = Duration.ofSeconds(1);

    /**
     * A session in which this many objects were created is closed instead of parked. That deletes its journal, and
     * leaves the next user of a session almost all of {@link SessionLimits#MAX_OBJECTS_EVER}.
     */
    public static final long MAX_OBJECTS_CREATED = 4_096;

    private record Parked(RequestId by, long expiresNanos) {}

    /** The oldest first. */
    private final SequencedMap<SessionHandle, Parked> parked = new LinkedHashMap<>();

    /** Whether a session in this state can pass for a new one. */
    public static boolean isReusable(SessionState state) {
        return !state.ended() && state.objects().isEmpty() && state.objectCounter() < MAX_OBJECTS_CREATED;
    }

    /**
     * Parks a reusable session of the application that sent {@code by}. Refused unless the application has another open
     * session on the token: closing the last one ends the login and allows the token to be initialised.
     *
     * @param all the application's sessions on all tokens, including the parked ones
     */
    public boolean park(SessionHandle session, RequestId by, Collection<SessionHandle> all, long nowNanos) {
        for (SessionHandle other : all) {
            if (other.slot().equals(session.slot()) && !other.equals(session) && !parked.containsKey(other)) {
                return parked.putIfAbsent(session, new Parked(by, nowNanos + LIFETIME.toNanos())) == null;
            }
        }
        return false;
    }

    /** Returns whether the application had parked the session here. If so, it no longer expires. */
    public boolean resume(SessionHandle session, ApplicationId application) {
        Parked found = parked.get(session);
        return found != null && found.by().application().equals(application) && parked.remove(session, found);
    }

    /** Removes the sessions whose time is over, and returns the commands that close them. */
    public List<CloseParkedSession> expire(long nowNanos) {
        List<CloseParkedSession> expired = new ArrayList<>();
        while (!parked.isEmpty() && nowNanos - parked.firstEntry().getValue().expiresNanos() >= 0) {
            var oldest = parked.pollFirstEntry();
            expired.add(
                    new CloseParkedSession(oldest.getKey(), oldest.getValue().by()));
        }
        return expired;
    }

    /** The time until the next session expires; empty if none is parked. */
    public Optional<Duration> untilNextExpiry(long nowNanos) {
        return Optional.ofNullable(parked.firstEntry())
                .map(oldest -> Duration.ofNanos(Math.max(0, oldest.getValue().expiresNanos() - nowNanos)));
    }
}
