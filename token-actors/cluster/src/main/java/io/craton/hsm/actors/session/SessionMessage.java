package io.craton.hsm.actors.session;

/** A message to a session actor. These messages never leave the node. */
public enum SessionMessage {
    /** Writes the changes that are waiting. */
    WRITE,
    /** Writes them after {@link SessionActor#WRITE_DELAY}, when more have accumulated. */
    WRITE_LATER,
    /** Stops the actor after the write that is in progress. */
    LEAVE
}
