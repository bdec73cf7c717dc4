/** Split-brain resolution for the actor cluster: after a long partition, the side that can commit in Raft survives. */
@NullMarked
package io.craton.hsm.actors.downing;

import org.jspecify.annotations.NullMarked;
