/** Backups, restores and the cluster key. */
@NullMarked
package io.craton.hsm.ops.cluster.recovery;

import org.jspecify.annotations.NullMarked;
