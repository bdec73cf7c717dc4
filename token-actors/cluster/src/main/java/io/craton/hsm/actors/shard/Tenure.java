package io.craton.hsm.actors.shard;

/**
 * The period in which one actor serves a token.
 *
 * @param term the term in which this node leads the token's group; the actor ends with it
 * @param sinceNanos the {@link System#nanoTime} since which no other actor has served the token: when leadership became
 *     ready, or when the previous actor of this term failed
 * @param isRestart whether an actor has failed in this term; its last write may still be committed
 */
public record Tenure(long term, long sinceNanos, boolean isRestart) {}
