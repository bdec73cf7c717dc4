package io.craton.hsm.ops.api.operator;

import io.craton.hsm.ops.api.HasMessage;
import org.jspecify.annotations.Nullable;

/**
 * The result of a change of operators or their settings.
 *
 * @param changed false if there was nothing to change
 * @param operator as {@code PROVIDER:NAME}; absent for a change of settings
 * @param words the result, for people
 */
public record ActionResult(boolean changed, @Nullable String operator, String words) implements HasMessage {}
