package io.craton.hsm.core.fault;

/** Explains a {@link Fault} that has several causes. The client library writes it to its log. */
public interface Reason {
    /** The name on the wire: lower-case letters, digits and hyphens. */
    String wireName();
}
