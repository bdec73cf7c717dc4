package io.craton.hsm.actors.message;

/** Limits on messages between nodes. */
public final class WireLimits {
    /**
     * Maximum message size: Artery's 1 MiB frame, less 16 KiB for the envelope with the sender's and recipient's paths.
     */
    public static final int MAX_MESSAGE_BYTES = 1024 * 1024 - 16 * 1024;

    /** Maximum list size. The longest list is a page of handles. */
    public static final int MAX_ELEMENTS = 65_536;

    /** Bytes of an actor's path: an address and a few names. */
    public static final int MAX_PATH_BYTES = 1024;

    /** Bytes of an enum constant's name. */
    public static final int MAX_NAME_BYTES = 64;

    /** Maximum nesting depth. Our deepest message has 8 levels. */
    public static final int MAX_DEPTH = 32;

    private WireLimits() {}
}
