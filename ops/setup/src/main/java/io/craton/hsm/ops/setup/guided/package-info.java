/** The commands that set up the installed node on this machine: {@code setup}, {@code join} and {@code join-token}. */
@NullMarked
package io.craton.hsm.ops.setup.guided;

import org.jspecify.annotations.NullMarked;
