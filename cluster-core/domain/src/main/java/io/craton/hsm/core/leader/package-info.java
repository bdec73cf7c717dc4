/**
 * What the leader of a token does between a request and its reply: admission, the order of work, batches of changes,
 * and the wait for revocations. It has no threads, I/O or clock of its own, so that the token's actor and the simulation
 * run the same code.
 */
@NullMarked
package io.craton.hsm.core.leader;

import org.jspecify.annotations.NullMarked;
