/** Explicit, versioned formats of persisted data, with strict decoding. */
@NullMarked
package io.craton.hsm.core.codec;

import org.jspecify.annotations.NullMarked;
