package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Changes the state of a key.
 *
 * @param reason one line, which the token and the audit log keep
 * @param allVersions also changes each other version that can get the state, one after another
 */
public record StateRequest(String reason, @Nullable Boolean allVersions) implements AuditedRequest {}
