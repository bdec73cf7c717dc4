/** The commands for the audit log. */
@NullMarked
package io.craton.hsm.ops.cli.audit;

import org.jspecify.annotations.NullMarked;
