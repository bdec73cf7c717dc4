/** Nodes that die, hang, lose their disk, join or leave. */
@NullMarked
package io.craton.hsm.ops.cluster.failover;

import org.jspecify.annotations.NullMarked;
