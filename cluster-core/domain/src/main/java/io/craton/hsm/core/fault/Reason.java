package io.craton.hsm.core.fault;

import java.util.Locale;

/**
 * Explains a {@link Fault} that has several causes, and travels with it in every kind of refusal. Code that treats a
 * cause specially asks for the reason, and never reads a message.
 *
 * <p>It is not sealed, because each reason belongs to the package of its rules, and the class path has no sealed types
 * across packages. One that a token gives must be in the registry of messages between nodes.
 */
public interface Reason {
    /** A reason that always has the same fault. */
    interface WithFault extends Reason {
        Fault fault();
    }

    /** The name of the constant. */
    String name();

    /** The name in logs and on the wire: lower-case letters, digits and hyphens. */
    default String wireName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it must be kept from the caller, because it would reveal that something exists. */
    default boolean isConcealed() {
        return false;
    }
}
