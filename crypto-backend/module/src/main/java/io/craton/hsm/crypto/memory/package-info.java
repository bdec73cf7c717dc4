/** Locked memory for secrets, and JCA keys that use it. */
@NullMarked
package io.craton.hsm.crypto.memory;

import org.jspecify.annotations.NullMarked;
