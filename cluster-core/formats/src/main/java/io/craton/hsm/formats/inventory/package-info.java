/** The rules of the key inventory, and the strength of keys. */
@NullMarked
package io.craton.hsm.formats.inventory;

import org.jspecify.annotations.NullMarked;
