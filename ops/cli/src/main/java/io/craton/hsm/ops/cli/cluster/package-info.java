/** The commands for the cluster, its nodes and its key. */
@NullMarked
package io.craton.hsm.ops.cli.cluster;

import org.jspecify.annotations.NullMarked;
