/** Everything that exists only to read and convert what version 1.0.0 has stored (docs/internals/conversion.md). */
@NullMarked
package io.craton.hsm.ops.conversion;

import org.jspecify.annotations.NullMarked;
