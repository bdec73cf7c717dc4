/** Operations for protocols in which the caller names one part of a key, and gives the mode and its parameters. */
@NullMarked
package io.craton.hsm.keys.explicit;

import org.jspecify.annotations.NullMarked;
