package io.craton.hsm.actors.downing;

/**
 * The holder and expiry of one of the actor cluster's leases.
 *
 * @param untilMillis wall-clock time, or 0 if the lease was released
 */
public record DowningLease(String lease, String owner, long untilMillis) {}
