package io.craton.hsm.actors.message;

/** What applications may do on a node that cannot reach a majority. */
public enum MinorityPolicy {
    /** Refuse every request that needs a leader. */
    REFUSE,
    /**
     * Keep verifying, encrypting with public keys, and finding and reading public objects from the local replica, which
     * may be stale.
     */
    VERIFY_ONLY
}
