package io.craton.hsm.core.usage;

/** A number of uses of a key, at least 1, and the last of them. */
public record UseTally(long uses, UserAndTime last) {
    public UseTally {
        if (uses < 1) {
            throw new IllegalArgumentException("invalid number of uses: " + uses);
        }
    }

    public UseTally plus(UseTally more) {
        return new UseTally(sum(uses, more.uses), last.orLater(more.last));
    }

    /** Stops at the largest number, because applying an event must not fail. */
    static long sum(long some, long more) {
        return some + more < 0 ? Long.MAX_VALUE : some + more;
    }
}
