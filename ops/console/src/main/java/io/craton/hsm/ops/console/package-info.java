/** The web console: HTML pages on top of the administration API, served on a separate port. */
@NullMarked
package io.craton.hsm.ops.console;

import org.jspecify.annotations.NullMarked;
