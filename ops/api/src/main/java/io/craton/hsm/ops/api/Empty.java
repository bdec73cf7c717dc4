package io.craton.hsm.ops.api;

/** A request or response without fields. */
public record Empty() {}
