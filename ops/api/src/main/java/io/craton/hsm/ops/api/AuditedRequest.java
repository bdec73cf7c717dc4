package io.craton.hsm.ops.api;

/** Marks a request whose fields are written to the audit log. Its secrets must be {@code Pin}s. */
public interface AuditedRequest {}
