/** The strength of keys, and the policies that the key inventory checks. */
@NullMarked
package io.craton.hsm.core.inventory;

import org.jspecify.annotations.NullMarked;
