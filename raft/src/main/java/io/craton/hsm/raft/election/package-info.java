/** Heartbeats, and the timers that start elections. */
@NullMarked
package io.craton.hsm.raft.election;

import org.jspecify.annotations.NullMarked;
