/** The commands for keys. */
@NullMarked
package io.craton.hsm.ops.cli.key;

import org.jspecify.annotations.NullMarked;
