package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;

/**
 * Removes a constraint.
 *
 * @param kind as in the details of the key, such as {@code deletion-protection}
 */
public record ConstraintRemoval(String kind) implements AuditedRequest {}
