/**
 * Placement: each token group has a guardian on every node, which serves only on the leader, and a router that finds
 * it.
 */
@NullMarked
package io.craton.hsm.actors.shard;

import org.jspecify.annotations.NullMarked;
