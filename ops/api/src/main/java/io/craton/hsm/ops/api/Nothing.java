package io.craton.hsm.ops.api;

/** A request without fields. */
public record Nothing() {}
