package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.journal.RecentChanges.ChangeId;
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
     * Appends these events if the change was computed from the state's current version. If it is already committed, the
     * reply is the same as the first time.
     *
     * @param thenSnapshot whether to take a snapshot afterwards
     */
    record Append(ChangeId id, List<Octets> events, boolean thenSnapshot, ActorRef<AgreedReply> replyTo)
            implements AgreedMessage, Askable {}

    /** Answered with {@link AgreedReply.Appended}, {@link AgreedReply.Unchanged} or {@link AgreedReply.Forgotten}. */
    record FindChange(ChangeId id, ActorRef<AgreedReply> replyTo) implements AgreedMessage, Askable {}
}
