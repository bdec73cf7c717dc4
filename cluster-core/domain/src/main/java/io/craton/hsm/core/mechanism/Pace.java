package io.craton.hsm.core.mechanism;

/** How long an operation takes on any backend. Slow operations are scheduled separately so that they do not delay quick ones. */
public enum Pace {
    /** Microseconds to a few milliseconds. */
    QUICK,
    /** Tens of milliseconds to seconds. */
    SLOW
}
