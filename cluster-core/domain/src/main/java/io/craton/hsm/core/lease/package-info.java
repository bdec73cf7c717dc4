/**
 * Key leases, which let a node use a key that another node can revoke. The leader's side ({@link
 * io.craton.hsm.core.lease.LeaseLedger}) and the holder's side ({@link io.craton.hsm.core.lease.HeldLease}) use no I/O
 * or clocks.
 */
@NullMarked
package io.craton.hsm.core.lease;

import org.jspecify.annotations.NullMarked;
