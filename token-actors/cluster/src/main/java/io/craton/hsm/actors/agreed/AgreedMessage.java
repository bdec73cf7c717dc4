package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.shard.Askable;
import io.craton.hsm.core.Octets;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** A message to an {@link AgreedKeeper}. Events and states are sent in their persisted encoding, protected by TLS. */
public sealed interface AgreedMessage extends ClusterMessage {
    record Read(ActorRef<AgreedReply> replyTo) implements AgreedMessage, Askable {}

    /** Reads the state unless the sender has its current version. Needs {@code APPLICATION_REGISTRY}. */
    record ReadIfChanged(long version, ActorRef<AgreedReply> replyTo) implements AgreedMessage, Askable {}

    /**
     * Appends these events if {@code version} is the state's current version.
     *
     * @param thenSnapshot whether to take a snapshot afterwards
     */
    record Append(long version, List<Octets> events, boolean thenSnapshot, ActorRef<AgreedReply> replyTo)
            implements AgreedMessage, Askable {}

    /** Internal: the result of the leadership check for a read. The sender has the version {@code known}. */
    record Confirmed(boolean leads, long known, ActorRef<AgreedReply> replyTo) implements AgreedMessage {}
}
