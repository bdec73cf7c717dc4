/** The commands for tokens. */
@NullMarked
package io.craton.hsm.ops.cli.token;

import org.jspecify.annotations.NullMarked;
