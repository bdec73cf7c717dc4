package io.craton.hsm.core.simulation;

/** An invariant was violated. */
final class InvariantBroken extends AssertionError {
    private static final long serialVersionUID = 1L;

    InvariantBroken(String what) {
        super(what);
    }
}
