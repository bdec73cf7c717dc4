package io.craton.hsm.core.access;

/**
 * The rate limits of an application, for all its processes together.
 *
 * @param signaturesPerSecond signatures and MACs, or {@link #NO_LIMIT}
 * @param operationsPerSecond other cryptographic operations and changes of objects, or {@link #NO_LIMIT}
 */
public record Rates(int signaturesPerSecond, int operationsPerSecond) {
    public static final int NO_LIMIT = 0;
    public static final int MAX_PER_SECOND = 10_000_000;
    public static final Rates UNLIMITED = new Rates(NO_LIMIT, NO_LIMIT);

    public Rates {
        if (Math.min(signaturesPerSecond, operationsPerSecond) < 0
                || Math.max(signaturesPerSecond, operationsPerSecond) > MAX_PER_SECOND) {
            throw new IllegalArgumentException("a rate must be from 1 to " + MAX_PER_SECOND + ", or 0 for no limit");
        }
    }

    public boolean isUnlimited() {
        return signaturesPerSecond == NO_LIMIT && operationsPerSecond == NO_LIMIT;
    }

    /** For example "100 signatures per second, other operations unlimited". */
    public String describe() {
        return isUnlimited()
                ? "no rate limit"
                : describe(signaturesPerSecond, "signature") + ", " + describe(operationsPerSecond, "other operation");
    }

    private static String describe(int rate, String noun) {
        return rate == NO_LIMIT ? noun + "s unlimited" : rate + " " + noun + (rate == 1 ? "" : "s") + " per second";
    }
}
