/** The messages between a token's leader and the edges. */
@NullMarked
package io.craton.hsm.actors.protocol;

import org.jspecify.annotations.NullMarked;
