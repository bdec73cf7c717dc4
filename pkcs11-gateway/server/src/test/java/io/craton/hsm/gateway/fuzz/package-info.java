/** Targets of coverage-guided fuzzing, and the test that lets them run for a while. */
@NullMarked
package io.craton.hsm.gateway.fuzz;

import org.jspecify.annotations.NullMarked;
