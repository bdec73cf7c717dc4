package io.craton.hsm.ops.api.key;

import io.craton.hsm.ops.api.AuditedRequest;
import org.jspecify.annotations.Nullable;

/**
 * Changes the tags of a key in one step, and leaves those that it does not name. Tags are
 * separated by commas, as in {@code env=prod,team=shop}.
 *
 * @param set the tags to add or overwrite: {@code NAME=VALUE}, separated by commas
 * @param remove the names of the tags to remove, separated by commas
 * @param replace whether to remove all tags that are not in {@code set}; default false
 */
public record TagChange(
        @Nullable String set,
        @Nullable String remove,
        @Nullable Boolean replace) implements AuditedRequest {}
