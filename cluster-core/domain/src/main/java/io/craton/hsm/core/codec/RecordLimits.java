package io.craton.hsm.core.codec;

import io.craton.hsm.core.object.ObjectLimits;

/** Inclusive limits of persisted fields. They exceed what is written today, and must never be lowered. */
final class RecordLimits {
    /** Header, nonce and tag of a sealed blob, with room for another format. */
    private static final int SEAL_BYTES = 1024;

    static final int UID_BYTES = 16;

    static final int FINGERPRINT_BYTES = 16;

    /** Length of the digest of a request's content. */
    static final int CONTENT_BYTES = 16;

    /** Length of a SHA-256 digest. */
    static final int DIGEST_BYTES = 32;

    static final int MAX_ATTRIBUTES_BYTES = AttributesCodec.MAX_BYTES + SEAL_BYTES;

    /** The largest possible value, plus the framing of several values. */
    static final int MAX_MATERIAL_BYTES = ObjectLimits.MAX_VALUE_BYTES + 4 * 1024 + SEAL_BYTES;

    static final int MAX_SALT_BYTES = 64;
    static final int MAX_WRAPPED_BYTES = 1024;

    /** More than a minute of derivation on any machine. */
    static final int MAX_ITERATIONS = 100_000_000;

    static final int MAX_SERIAL_BYTES = 64;
    static final int MAX_NODE_BYTES = 255;

    /** Maximum number of nodes that one application is connected to; far more than any cluster has. */
    static final int MAX_NODES = 64;

    /** An event must fit into one Raft entry, which has at most 4 MiB and may contain other events. */
    static final int MAX_EVENT_BYTES = 2 * 1024 * 1024;

    /** The maximum size of an array and of a protobuf message. */
    static final int MAX_STATE_BYTES = Integer.MAX_VALUE - 16;

    private RecordLimits() {}
}
