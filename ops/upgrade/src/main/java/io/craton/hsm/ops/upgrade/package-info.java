/** Reads and converts what version 1.0.0 stored. */
@NullMarked
package io.craton.hsm.ops.upgrade;

import org.jspecify.annotations.NullMarked;
