/** The pages for keys. */
@NullMarked
package io.craton.hsm.ops.console.key;

import org.jspecify.annotations.NullMarked;
