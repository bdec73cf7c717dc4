package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Gives a key a new label.
 *
 * @param force even if an application loses rights on the key, because its grant names the present label
 */
public record RenameRequest(String label, @Nullable Boolean force) implements AuditedRequest {}
