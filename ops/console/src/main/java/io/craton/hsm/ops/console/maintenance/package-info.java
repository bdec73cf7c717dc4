/** The pages for backups, the cluster key, diagnostics and the integrity of the audit log. */
@NullMarked
package io.craton.hsm.ops.console.maintenance;

import org.jspecify.annotations.NullMarked;
