/** Runs the test classes of all modules out of one queue; {@code bin/test} starts it after the build. */
@NullMarked
package io.craton.hsm.testrun;

import org.jspecify.annotations.NullMarked;
