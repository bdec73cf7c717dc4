/** The commands that create a cluster's files and manage its certificates. */
@NullMarked
package io.craton.hsm.ops.setup.commands;

import org.jspecify.annotations.NullMarked;
