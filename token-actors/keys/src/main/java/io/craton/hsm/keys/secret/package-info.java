/** Versioned secrets such as passwords, which applications store and read back. */
@NullMarked
package io.craton.hsm.keys.secret;

import org.jspecify.annotations.NullMarked;
