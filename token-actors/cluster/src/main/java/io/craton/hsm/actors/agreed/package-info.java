/** Cluster-wide states, held by the leader of the meta group and changed by compare-and-set on their version. */
@NullMarked
package io.craton.hsm.actors.agreed;

import org.jspecify.annotations.NullMarked;
