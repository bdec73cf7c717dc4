/** The commands for client certificates. */
@NullMarked
package io.craton.hsm.ops.cli.certificate;

import org.jspecify.annotations.NullMarked;
