/** The requests and responses of the operations on tokens. */
@NullMarked
package io.craton.hsm.ops.api.token;

import org.jspecify.annotations.NullMarked;
