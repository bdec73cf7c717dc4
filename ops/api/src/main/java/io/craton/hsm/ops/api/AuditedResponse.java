package io.craton.hsm.ops.api;

/** Marks a response whose fields are written to the audit log. Secret fields must be {@link NotAudited}. */
public interface AuditedResponse {}
