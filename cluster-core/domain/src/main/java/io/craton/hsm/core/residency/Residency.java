package io.craton.hsm.core.residency;

import io.craton.hsm.core.id.RequestId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;

/**
 * The state of an application on one node, until it leaves. In this package, {@code moves} is the number of times the
 * application has switched nodes. Immutable.
 *
 * @param name the name under which tokens know this residency; unique, so that a late message about the end of one
 *     residency does not end the next
 * @param isFirst whether the application started on this node; until it moves, all its sessions were opened here
 * @param announcedAt {@code moves} when all tokens were last notified that the application is here, or {@link #NEVER}
 * @param copies the number of session copies created so far
 * @param sessions the application's sessions that this node knows
 * @param sought sessions with a pending lookup at a token; the application may turn out not to own them
 * @param tokens the tokens that may know this residency and must be notified of its end; each with {@code moves} when
 *     it last listed the application's sessions, or {@link #NEVER}
 */
public record Residency(
        String name,
        boolean isFirst,
        long announcedAt,
        long copies,
        PMap<SessionHandle, Place> sessions,
        PSet<SessionHandle> sought,
        PMap<SlotId, Long> tokens)
        implements Presence {
    static final long NEVER = -1;

    /** The location of a session. */
    public sealed interface Place {
        /** Whether this node has no copy of the session that is up to date after this many moves. */
        default boolean isMissing(long callMoves) {
            return !(this instanceof Copy copy) || copy.isBehind(callMoves);
        }
    }

    /** The session is in the journal, and perhaps on another node. */
    public enum Elsewhere implements Place {
        ELSEWHERE
    }

    /**
     * A copy of the session on this node.
     *
     * @param residency the residency in which it was created
     * @param number its number within that residency
     * @param openedBy the request that opened the session; empty if the session was taken over
     * @param moves the copy includes everything that the application did on other nodes up to this move
     */
    public record Copy(String residency, long number, Optional<RequestId> openedBy, boolean readWrite, long moves)
            implements Place {

        /** Whether the application has used another node since, so that this copy may be stale. */
        public boolean isBehind(long callMoves) {
            return moves < callMoves;
        }
    }

    static Residency begin(String name, boolean isFirst) {
        return new Residency(name, isFirst, NEVER, 0, HashTreePMap.empty(), HashTreePSet.empty(), HashTreePMap.empty());
    }

    /** Whether the application may have sessions that were opened on other nodes. */
    boolean hasComeFromElsewhere(long moves) {
        return !isFirst || moves > 0;
    }

    /** Whether this node knows all sessions that the application had in {@code slot} after {@code moves} moves. */
    public boolean knowsAll(SlotId slot, long moves) {
        return !hasComeFromElsewhere(moves) || listedAt(slot) >= moves;
    }

    /** The application's moves when it last brought a session here. */
    public long knownMoves() {
        return Math.max(announcedAt, 0);
    }

    private long listedAt(SlotId slot) {
        return tokens.getOrDefault(slot, NEVER);
    }

    /** The sessions in {@code slot} for which this node has no up-to-date copy. */
    public List<SessionHandle> missing(SlotId slot, long moves) {
        return sessions.entrySet().stream()
                .filter(session -> session.getKey().slot().equals(slot))
                .filter(session -> session.getValue().isMissing(moves))
                .map(Map.Entry::getKey)
                .toList();
    }

    Residency with(SessionHandle session, Copy copy) {
        return new Residency(name, isFirst, announcedAt, copy.number(), sessions.plus(session, copy), sought, tokens);
    }

    Residency with(PMap<SessionHandle, Place> changed) {
        return new Residency(name, isFirst, announcedAt, copies, changed, sought, tokens);
    }

    Residency seeking(SessionHandle session) {
        return with(sought.plus(session));
    }

    Residency withoutSought(SessionHandle session) {
        return with(sought.minus(session));
    }

    private Residency with(PSet<SessionHandle> nowSought) {
        return new Residency(name, isFirst, announcedAt, copies, sessions, nowSought, tokens);
    }

    /** Records that the token in {@code slot} knows this residency but has not listed any sessions yet. */
    Residency knownIn(SlotId slot) {
        return listed(slot, NEVER);
    }

    Residency listed(SlotId slot, long moves) {
        return new Residency(
                name,
                isFirst,
                announcedAt,
                copies,
                sessions,
                sought,
                tokens.plus(slot, Math.max(moves, listedAt(slot))));
    }

    Residency announced(long moves) {
        return new Residency(name, isFirst, moves, copies, sessions, sought, tokens);
    }
}
