package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Removes usage limits.
 *
 * @param period {@code total} or {@code day}; both if absent
 */
public record LimitRemoval(String operation, @Nullable String period) implements AuditedRequest {}
