package io.craton.hsm.core.session;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.id.SessionHandle;

/**
 * A change of a session that was acknowledged before it was committed. The client keeps it until the commit, and
 * presents it after a move ({@code docs/adr/0015}).
 *
 * @param session the session that owns the objects
 * @param version positive; increases with each change of the session
 * @param sealed the change, sealed under the session's receipt key and bound to the session and the version
 */
public record Receipt(SessionHandle session, long version, Octets sealed) {}
