package io.craton.hsm.core.object;

/** The limits of one object, all inclusive. */
public final class ObjectLimits {
    /** Maximum number of attributes in one object or template; far more than any kind of object has. */
    public static final int MAX_ATTRIBUTES = 64;

    /** Maximum size of one value. Certificates with many names and all types of key material fit easily. */
    public static final int MAX_VALUE_BYTES = 64 * 1024;

    /**
     * Maximum total size of the caller's values for one object: one value of the maximum size and several small ones.
     * The object must fit into one journal entry.
     */
    public static final int MAX_OBJECT_BYTES = MAX_VALUE_BYTES + 4 * 1024;

    /**
     * Maximum size of the value of a secret, which does not count towards the limits above. It has room for 512 KiB of
     * PEM in the JSON of KV. One object must fit into a message between nodes, and two into a journal entry.
     */
    public static final int MAX_SECRET_BYTES = 544 * 1024;

    /** The framing overhead counted for each attribute in a nested template. */
    public static final int NESTED_ATTRIBUTE_BYTES = 16;

    /** As at AWS. A list of keys carries it. */
    public static final int MAX_DESCRIPTION_BYTES = 8_192;

    public static final int MAX_CONTENT_TYPE_BYTES = 1_024;

    private ObjectLimits() {}
}
