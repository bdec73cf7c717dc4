/** Counts the uses of keys on this node, and reports them to the tokens. */
@NullMarked
package io.craton.hsm.actors.usage;

import org.jspecify.annotations.NullMarked;
