package io.craton.hsm.actors.access;

/**
 * The calls of one application on one node, since the node started.
 *
 * @param calls all calls, including rejected ones
 * @param denied calls that no grant permitted
 * @param throttled calls that a rate limit refused
 * @param delayed calls that waited for a rate limit
 */
public record ApplicationCounts(String name, long calls, long denied, long throttled, long delayed) {}
