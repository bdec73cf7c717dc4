package io.craton.hsm.core.access;

/**
 * What has become of an {@link AccessRequest}.
 *
 * @param untilMillis when the request expires, or the right if it was approved; since the epoch
 */
public record AccessStatus(String id, State state, int needed, int given, int usesLeft, long untilMillis) {
    public enum State {
        PENDING,
        /** The application has the right. */
        ACTIVE,
        /** No use is left. */
        USED,
        /** An approver has denied the request, or has ended the right. */
        DENIED,
        EXPIRED
    }
}
