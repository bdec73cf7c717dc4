/** What all commands share: options, prompts and output. */
@NullMarked
package io.craton.hsm.ops.cli.command;

import org.jspecify.annotations.NullMarked;
