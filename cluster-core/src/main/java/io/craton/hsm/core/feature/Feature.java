package io.craton.hsm.core.feature;

/**
 * A feature that nodes of an older build cannot handle. It is used only once the cluster has reached the feature's
 * level. No feature may be added to a level that has been released.
 */
public enum Feature {
    /** Several cluster keys at once; each blob records which key sealed it. */
    CLUSTER_KEY_RING(2),
    /** Objects with ids that were added after the first builds. {@code persisted-ids.txt} has the level of each id. */
    LATER_IDS(3),
    /**
     * Keys that require the PIN for each use, and the logins for them. Older nodes would use such keys without the PIN.
     */
    LOGIN_FOR_USE(3),
    /** The replicated state of the audit logs. */
    AUDIT_TREE(3),
    /** The replicated state of changes that need approval. */
    APPROVALS(3),
    /** Snapshots of large tokens in separately sealed parts. */
    SNAPSHOTS_IN_PARTS(3),
    /** Encryptions with AES-GCM are counted. */
    ENCRYPTION_BUDGET(3),
    /** Keys on Brainpool curves, which older nodes could not use. */
    BRAINPOOL_CURVES(4),
    /**
     * Approved mode refuses secret and private keys that were created outside it. Older nodes would use them, and do
     * not mark the keys that they import.
     */
    KEYS_OF_APPROVED_MODE(4),
    /** Results are recorded with a digest of their request, and can be looked up. */
    RECORDED_REQUESTS(4),
    /** Failed PIN attempts are also counted for each application owner. */
    PIN_TRIES_BY_OWNER(4),
    /** Tokens are notified when an application ends, not only when it leaves a node. */
    ENDED_APPLICATIONS(4),
    /** Operators can unlock PINs and destroy tokens whose PINs are lost. */
    TOKEN_RECOVERY(4),
    /** Nodes tell each other when their status has changed, so that an idle cluster needs to poll less often. */
    STATUS_NOTICES(5),
    /** Applications are replicated state. Older nodes would admit them from their configuration files. */
    APPLICATION_REGISTRY(5),
    /** Leaders filter searches by the grants of an application, and nodes share its rate limits. */
    APPLICATION_GRANTS(5),
    /** The replicated state of the alerts, with the time of the last backup. */
    SHARED_ALERTS(5),
    /** Roles, sign-in providers, session limits and approval rules are replicated, and sessions record groups. */
    OPERATOR_SETTINGS(5),
    /** Nodes ask each other for audit records and for the names of connected processes. */
    NODE_QUESTIONS(5),
    /** Nodes cache the results of searches. An older leader would change objects without invalidating them. */
    CACHED_SEARCHES(5),
    /** Tokens record who created their objects, and how their keys are used. */
    KEY_STATISTICS(5),

    /** Operators create and rename tokens, set their minimum PIN length, and see who has entered wrong PINs. */
    TOKEN_MANAGEMENT(5),
    /** The replicated state of enrolled and revoked operator certificates. */
    OPERATOR_CERTIFICATES(5),
    /** Nodes keep closed sessions for reuse, and close them later with a command of their own. */
    PARKED_SESSIONS(5),

    /** Session keys encrypt with AES-GCM from a reservation that counts for all keys. Older leaders would not count it. */
    SHARED_ENCRYPTION_BLOCKS(5),
    /** Changes of session objects are answered with a receipt before they are committed. */
    SESSION_RECEIPTS(5),
    /** Keys have states, and the cluster agrees on the time. Older nodes would use a suspended key. */
    KEY_STATES(5),
    /** Keys have usage limits. Older nodes would not count their uses. */
    USAGE_LIMITS(5),
    /** HSS and XMSS keys, whose signatures each use up a one-time key. */
    STATEFUL_SIGNATURES(5),
    /** Keys have versions and rotation schedules. */
    KEY_ROTATION(5),
    /** The replicated attestation key. */
    KEY_ATTESTATION(5),
    /** The cluster key is stored under a passphrase, shares, a TPM or a PKCS#11 module. */
    KEY_PROTECTION(5),
    /** Backups run on a schedule, and single tokens are restored. */
    BACKUP_MANAGEMENT(5);

    private final int level;

    Feature(int level) {
        this.level = level;
    }

    public int level() {
        return level;
    }

    /** Whether a cluster of this level may use it. */
    public boolean isIn(ClusterLevel cluster) {
        return cluster.level() >= level;
    }
}
