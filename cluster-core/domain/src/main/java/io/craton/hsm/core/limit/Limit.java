package io.craton.hsm.core.limit;

import java.util.Comparator;

/**
 * The maximum number of operations of one type.
 *
 * @param isDaily whether it applies to each day in UTC, and not to the life of the key
 */
public record Limit(LimitedOperation operation, boolean isDaily, long max) {
    /** The highest limit or count. Sums of a few of them cannot overflow, and JSON parsers keep them exact. */
    public static final long MAX = 1_000_000_000_000_000L;

    static final Comparator<Limit> ORDER =
            Comparator.comparing(Limit::operation).thenComparing(Limit::isDaily);

    public Limit {
        if (max < 0 || max > MAX) {
            throw new IllegalArgumentException("a limit must be between 0 and " + MAX);
        }
    }

    boolean countsLike(Limit other) {
        return operation == other.operation && isDaily == other.isDaily;
    }

    /** A number in the syntax of this limit, such as {@code sign=50/day}. */
    public String text(long number) {
        return operation.label() + "=" + number + (isDaily ? "/day" : "");
    }
}
