/** The console in a real browser. */
@NullMarked
package io.craton.hsm.ops.cluster.console;

import org.jspecify.annotations.NullMarked;
