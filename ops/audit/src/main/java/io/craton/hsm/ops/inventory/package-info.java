/** Turns the key inventory of the API into reports, for the command line and the console alike. */
@NullMarked
package io.craton.hsm.ops.inventory;

import org.jspecify.annotations.NullMarked;
