package io.craton.hsm.actors.shard;

/** The router's counters: pending requests and, since startup, retries, refused requests and timeouts. */
public record RouterStatus(int underWay, long retries, long refused, long timedOut) {}
