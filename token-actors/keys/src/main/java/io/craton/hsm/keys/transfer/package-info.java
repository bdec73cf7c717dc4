/** Moves wrapped keys between tokens, and imports the wrapped keys of applications. */
@NullMarked
package io.craton.hsm.keys.transfer;

import org.jspecify.annotations.NullMarked;
