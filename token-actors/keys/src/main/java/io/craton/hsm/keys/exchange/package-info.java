/** Moves keys into and out of tokens: files, and migrations from other tokens. */
@NullMarked
package io.craton.hsm.keys.exchange;

import org.jspecify.annotations.NullMarked;
