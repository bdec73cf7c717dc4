/** Guards and orders the calls between replicas. */
@NullMarked
package io.craton.hsm.raft.transport;

import org.jspecify.annotations.NullMarked;
