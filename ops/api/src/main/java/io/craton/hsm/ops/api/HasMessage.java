package io.craton.hsm.ops.api;

/** A response that tells people what has happened. */
public interface HasMessage {
    /** One or more sentences. */
    String words();
}
