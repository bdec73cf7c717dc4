package io.craton.hsm.core.id;

import io.craton.hsm.core.Printable;

/**
 * The name and origin of a process or person that uses a token.
 *
 * @param name the name of the application, or of the operator as {@code provider:name}; empty for a node
 * @param source the address or local user; empty if it is not known
 */
public record Caller(Kind kind, String name, String source) {
    /** The node itself, for its own maintenance. */
    public static final Caller NODE = new Caller(Kind.NODE, "", "");

    /** The type of caller. */
    public enum Kind {
        APPLICATION,
        OPERATOR,
        NODE
    }

    public Caller {
        name = Printable.shortened(name);
        source = Printable.shortened(source);
    }

    public static Caller application(String name, String source) {
        return new Caller(Kind.APPLICATION, name, source);
    }

    public static Caller operator(String name) {
        return new Caller(Kind.OPERATOR, name, "");
    }
}
