package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.wire.ClusterMessage;
import io.craton.hsm.core.id.SlotId;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Creates the actor of one token. */
@FunctionalInterface
public interface SlotBehavior<T extends ClusterMessage> {
    /** @param guardian the context of the actor's parent; use only its system and log */
    Behavior<T> create(SlotId slot, Tenure tenure, ActorContext<ShardMessage> guardian);
}
