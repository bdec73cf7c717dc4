package io.craton.hsm.actors.shard;

import org.apache.pekko.actor.typed.ActorRef;

/**
 * A message that expects a reply. {@code replyTo} must also accept {@link NotLeader}, which a guardian sends when it is
 * not serving, and {@link Busy}. The {@link ShardRouter}'s references do.
 */
public interface Askable {
    ActorRef<?> replyTo();
}
