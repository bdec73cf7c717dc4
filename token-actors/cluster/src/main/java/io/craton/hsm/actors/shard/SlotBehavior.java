package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.core.id.SlotId;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** Creates the actor of one token. */
@FunctionalInterface
public interface SlotBehavior<T extends ClusterMessage> {
    /** @param guardian the context of the actor's parent; use only its system and log */
    Behavior<T> create(SlotId slot, Tenure tenure, ActorContext<ShardMessage> guardian);

    /**
     * Takes a message that concerns the whole group, and so starts no actor. Must not block.
     *
     * @param term the term in which this node leads the group
     * @return false if the message is for the actor of its slot
     */
    default boolean answerForGroup(T message, int group, long term) {
        return false;
    }
}
