package io.craton.hsm.core.token;

/** One commit of the restore of a token backup; see {@link TokenRestore}. */
public sealed interface RestoreStep {
    /** Every object has a handle, and so have the destroyed keys that states and versions still refer to. */
    int MAX_HANDLES = 4 * TokenLimits.MAX_OBJECTS;

    /** Drops what an earlier restore has left in the empty slot, and reserves the next {@code handles} handles. */
    record Begin(int handles) implements RestoreStep {}

    record Add(TokenPart part) implements RestoreStep {}

    /** Turns the objects into a token. */
    record Finish(TokenState.Identity identity) implements RestoreStep {}

    /** Drops the objects. */
    record Cancel() implements RestoreStep {}
}
