package io.craton.hsm.core.key;

/** Whether a new version of a key waits for an operator before it becomes current. */
public enum Staging {
    /** If it lacks the certificate, the trust or the usage limits of the current version. */
    IF_NEEDED,
    ALWAYS,
    /** Like {@link #ALWAYS}, for an application that completes the rotation itself. Refused if it could not. */
    PENDING,
    NEVER,
    /** The rotation is refused where {@link #IF_NEEDED} would stage it. */
    REFUSE,
    /** Only for data. It gets the number of the current version, which is destroyed. That needs the right to destroy. */
    REPLACE
}
