package io.craton.hsm.ops.api;

/** An empty response. */
public record Done() {
    public static final Done DONE = new Done();
}
