/** Requests and responses about backups of the cluster. */
@NullMarked
package io.craton.hsm.ops.api.backup;

import org.jspecify.annotations.NullMarked;
