package io.craton.hsm.ops.api;

import org.jspecify.annotations.Nullable;

/**
 * Asks for one page of a list.
 *
 * @param cursor the field {@code next} of the previous page
 * @param limit from 1 to 1000; 100 by default
 */
public record PageRequest(@Nullable String cursor, @Nullable Integer limit) {}
