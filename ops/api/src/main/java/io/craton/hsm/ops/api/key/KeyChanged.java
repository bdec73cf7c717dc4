package io.craton.hsm.ops.api.key;

/** A change that is in force on all nodes. */
public record KeyChanged(String words) {}
