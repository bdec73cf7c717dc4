/** The routes for the cluster, its nodes and its key. */
@NullMarked
package io.craton.hsm.ops.route.cluster;

import org.jspecify.annotations.NullMarked;
