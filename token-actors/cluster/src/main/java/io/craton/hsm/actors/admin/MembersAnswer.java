package io.craton.hsm.actors.admin;

/**
 * The result of a request to change the cluster membership.
 *
 * @param words one sentence without a full stop; for a refusal, the reason including the quorum numbers
 */
public record MembersAnswer(Kind kind, String words) {
    /** Whether the change will happen. */
    public enum Kind {
        /** The change is committed and will complete by itself, even after failures. */
        AGREED,
        REFUSED,
        /** The leader did not answer in time. The request can safely be repeated. */
        UNAVAILABLE
    }

    public static MembersAnswer agreed(String words) {
        return new MembersAnswer(Kind.AGREED, words);
    }

    public static MembersAnswer refused(String words) {
        return new MembersAnswer(Kind.REFUSED, words);
    }

    public static MembersAnswer unavailable(String words) {
        return new MembersAnswer(Kind.UNAVAILABLE, words);
    }
}
