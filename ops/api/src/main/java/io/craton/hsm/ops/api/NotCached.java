package io.craton.hsm.ops.api;

/** Marks a response that is secret or large. It is never kept for an idempotency key. */
public interface NotCached {}
