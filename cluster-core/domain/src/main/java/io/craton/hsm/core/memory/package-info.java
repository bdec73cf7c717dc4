/** Budgets in bytes, and estimates of the memory that objects and operations take (ADR 33). */
@NullMarked
package io.craton.hsm.core.memory;

import org.jspecify.annotations.NullMarked;
