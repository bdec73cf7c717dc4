/** The requests and responses of the operations on the keys of all tokens, and the reports made from them. */
@NullMarked
package io.craton.hsm.ops.api.inventory;

import org.jspecify.annotations.NullMarked;
