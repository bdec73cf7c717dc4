package io.craton.hsm.core.token;

/** The limits of one token. All replicas must make the same decisions, so a configured limit arrives in an event. */
public final class TokenLimits {
    /** Failed attempts after which one owner is refused, unless another number is configured. */
    public static final int MAX_PIN_TRIES_OF_OWNER = 5;

    /** With that default, the failed attempts in a row after which a PIN is locked for everyone. */
    public static final int MAX_PIN_TRIES = PinRecord.OWNERS_TO_LOCK * MAX_PIN_TRIES_OF_OWNER;

    /**
     * Total failed attempts of owners without a later success, after which a PIN is locked. Otherwise an attacker with
     * many identities could keep guessing between the logins of others.
     */
    public static final int MAX_UNSETTLED_PIN_TRIES = 100;

    /** Minimum length of a new PIN; the configuration may require more. Existing shorter PINs keep working. */
    public static final int MIN_PIN_BYTES = 6;

    /** The highest minimum length that can be set. */
    public static final int MAX_MIN_PIN_BYTES = 64;

    public static final int MAX_PIN_BYTES = 255;

    /** Applications with a PIN of their own, or a revoked one. Their list must fit in one message between nodes. */
    public static final int MAX_APPLICATION_PINS = 1_024;

    /** Of an application with its own PIN. Names from a configuration file can be longer than those that operators choose. */
    public static final int MAX_APPLICATION_NAME_BYTES = 256;

    /** A label fills CK_TOKEN_INFO.label. */
    public static final int MAX_LABEL_BYTES = 32;

    public static final int MAX_SESSIONS = 16_384;
    /** Two million key pairs. A token can reach the budget of its group first. */
    public static final int MAX_OBJECTS = 4_000_000;

    /** Maximum number of objects that one request creates. A key pair counts as two. */
    public static final int MAX_OBJECTS_AT_ONCE = 64;

    /** Processes that may hold sessions at once. */
    public static final int MAX_APPLICATIONS = 4_096;

    /** The fraction of a token's sessions and processes that no single owner can take from the others. */
    static final int RESERVED_DIVISOR = 16;

    /** Results kept for the retries of one application. A client has far fewer requests in flight. */
    public static final int MAX_RESULTS_PER_APPLICATION = 512;

    /** Each operation needs one login, and a session has fewer concurrent operations than this. */
    public static final int MAX_CONTEXT_LOGINS_PER_SESSION = 8;

    /** A single-use login is valid for this long. The limit also applies to clock skew in either direction. */
    public static final long CONTEXT_LOGIN_MILLIS = 10 * 60 * 1000;

    /**
     * Maximum number of AES-GCM encryptions with one key, regardless of who chooses the IVs (SP 800-38D, section 8.3).
     */
    public static final long MAX_ENCRYPTIONS = 1L << 32;

    /** The number of encryptions that a node reserves at a time. Unused ones are lost when it stops. */
    static final long MIN_ENCRYPTION_BLOCK = 1L << 8;

    static final long MAX_ENCRYPTION_BLOCK = 1L << 20;

    /** Maximum number of keys with an individual encryption count. */
    public static final int MAX_COUNTED_KEYS = 65_536;

    /** Maximum number of exhausted keys that a shared block can exclude. A token with more has no shared blocks. */
    static final int MAX_EXHAUSTED_KEYS = 4_096;

    private TokenLimits() {}
}
