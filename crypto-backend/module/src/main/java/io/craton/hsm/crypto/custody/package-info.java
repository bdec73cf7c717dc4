/** The interface through which a node reaches the keys of its tokens, and its implementation in software. */
@NullMarked
package io.craton.hsm.crypto.custody;

import org.jspecify.annotations.NullMarked;
