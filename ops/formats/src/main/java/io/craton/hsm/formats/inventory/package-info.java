/** Turns the key inventory of the API into reports, for the command line and the console alike. */
@NullMarked
package io.craton.hsm.formats.inventory;

import org.jspecify.annotations.NullMarked;
