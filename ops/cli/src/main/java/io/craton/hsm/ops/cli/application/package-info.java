/** The commands for applications and their sessions. */
@NullMarked
package io.craton.hsm.ops.cli.application;

import org.jspecify.annotations.NullMarked;
