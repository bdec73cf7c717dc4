/** The commands for operators, roles and approvals. */
@NullMarked
package io.craton.hsm.ops.cli.operator;

import org.jspecify.annotations.NullMarked;
