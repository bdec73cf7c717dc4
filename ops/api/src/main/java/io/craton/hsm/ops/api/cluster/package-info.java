/** The status of the cluster and its nodes, its members and its key. */
@NullMarked
package io.craton.hsm.ops.api.cluster;

import org.jspecify.annotations.NullMarked;
