package io.craton.hsm.crypto;

/** Selects the backends of a node. If the selected backend lacks a mechanism, it is refused; there is no fallback. */
public enum BackendChoice {
    /** The fastest backend for each mechanism, or {@link #BCFIPS} in approved mode. */
    AUTO,
    /** AWS-LC, or its FIPS build in approved mode. */
    AWSLC,
    /** Bouncy Castle's FIPS module. Requires approved mode. */
    BCFIPS
}
