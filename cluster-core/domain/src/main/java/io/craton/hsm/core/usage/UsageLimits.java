package io.craton.hsm.core.usage;

/** Limits of the key statistics. They bound persisted data, so they must never be lowered. */
public final class UsageLimits {
    /** Days with a count of their own, for each key and each user. */
    public static final int MAX_DAYS = 30;

    /** The most recent users that are kept for a key. */
    public static final int MAX_USERS_OF_KEY = 8;

    /** Keys of a token with daily counts and recent users. Further keys have only their totals. */
    public static final int MAX_HISTORIES = 16_384;

    /** Users of a token with daily counts. A further user replaces the one that was inactive longest. */
    public static final int MAX_USERS = 1_024;

    /** Runs of nodes whose latest report is remembered. A repeated report is far more recent than 64 restarts. */
    public static final int MAX_REPORTERS = 64;

    /** Entries of a report, which must fit in one message between nodes even with the longest names. */
    public static final int MAX_REPORT_ENTRIES = 1_024;

    /** Longer names are cut. */
    public static final int MAX_NAME_CHARACTERS = 128;

    /** The end of the year 9999. */
    public static final long MAX_MILLIS = 253_402_300_799_999L;

    private UsageLimits() {}
}
