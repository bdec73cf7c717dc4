package io.craton.hsm.ops.api.operator;

import io.craton.hsm.ops.api.HasMessage;

/**
 * The result of a change of operators or their settings.
 *
 * @param changed false if there was nothing to change
 * @param words the result, for people
 */
public record ActionResult(boolean changed, String words) implements HasMessage {}
