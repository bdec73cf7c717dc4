/** Cryptographic operations with the versions of a named key. */
@NullMarked
package io.craton.hsm.keys.use;

import org.jspecify.annotations.NullMarked;
