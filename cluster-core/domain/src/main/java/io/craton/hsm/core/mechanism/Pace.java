package io.craton.hsm.core.mechanism;

/** How long an operation takes on any backend. Slow operations are scheduled separately so that they do not delay quick ones. */
public enum Pace {
    /** Microseconds to a few milliseconds. */
    QUICK,
    /** Tens of milliseconds to seconds. */
    SLOW;

    /** The pace of importing a private key. The import may sign with the key to check it, which is slow for SLH-DSA. */
    public static Pace ofImport(KeyType keyType) {
        return keyType == KeyType.SLH_DSA ? SLOW : QUICK;
    }
}
