/** The single entry point to all cryptographic backends, and secret memory. */
@NullMarked
package io.craton.hsm.crypto;

import org.jspecify.annotations.NullMarked;
