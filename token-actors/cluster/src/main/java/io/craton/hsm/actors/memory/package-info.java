/** How a node divides its heap into budgets, and what tokens are charged (ADR 33). */
@NullMarked
package io.craton.hsm.actors.memory;

import org.jspecify.annotations.NullMarked;
