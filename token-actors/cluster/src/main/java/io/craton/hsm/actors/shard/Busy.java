package io.craton.hsm.actors.shard;

import io.craton.hsm.actors.message.ClusterMessage;
import org.apache.pekko.actor.typed.ActorRef;

/** The reply of a leader that cannot take a request now. This attempt has no effect, and its sender backs off. */
public record Busy() implements ClusterMessage {
    /** @param replyTo of an {@link Askable} */
    public static void tell(ActorRef<?> replyTo) {
        replyTo.<Busy>unsafeUpcast().tell(new Busy());
    }
}
