package io.craton.hsm.core.repeat;

import io.craton.hsm.core.Octets;

/**
 * Tells a token which request of a client a change belongs to.
 *
 * @param caller a digest of who has sent it
 * @param id a digest of the caller and of the client's ID
 * @param isReusable whether a request with other content may take over the ID
 */
public record ClientChange(Octets caller, Octets id, Signature signature, boolean isReusable, Position position) {
    /**
     * What tells two changes with the same ID apart.
     *
     * @param content a digest of the request
     * @param kind a digest of the kind of change. An attempt that skips a step of its request must not get the result of
     *     that step for another one.
     * @param attempt a random number for each time that the client has sent the request
     */
    public record Signature(Octets content, Octets kind, long attempt) {}

    /** The place of the change in its attempt. */
    public enum Position {
        /** No change of this attempt was carried out yet. */
        FIRST,
        /** Another one was. The token remembers only that one. */
        FURTHER
    }
}
