/** Calls to servers and other programs, each with one deadline and a limit in bytes. */
@NullMarked
package io.craton.hsm.core.outbound;

import org.jspecify.annotations.NullMarked;
