/** Keeps the operations of a key apart: which other operations each use of a mechanism amounts to. */
@NullMarked
package io.craton.hsm.core.separation;

import org.jspecify.annotations.NullMarked;
