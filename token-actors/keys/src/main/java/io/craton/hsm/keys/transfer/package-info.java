/** Transfers wrapped keys from one token to another. */
@NullMarked
package io.craton.hsm.keys.transfer;

import org.jspecify.annotations.NullMarked;
