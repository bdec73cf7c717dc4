package io.craton.hsm.actors.session;

import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionState;
import java.util.List;

/** The copy of a session for which a {@link SessionActor} writes. Called on the actor's thread; must not block. */
public interface SessionListener {
    /** The actor has started, and the journal has this state. */
    void recovered(SessionState state);

    /** The events to write now, or none. */
    List<SessionEvent> nextWrite();

    /** The events of {@link #nextWrite} are committed. */
    void written();

    /** The actor stopped: it was told to, the journal failed, or another node has taken the session over. */
    void stopped();
}
