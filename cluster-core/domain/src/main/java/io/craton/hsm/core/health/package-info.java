/** Decides from the reports of the nodes which of them are unhealthy (ADR 54). */
@NullMarked
package io.craton.hsm.core.health;

import org.jspecify.annotations.NullMarked;
