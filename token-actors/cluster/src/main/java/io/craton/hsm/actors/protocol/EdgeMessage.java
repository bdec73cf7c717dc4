package io.craton.hsm.actors.protocol;

import io.craton.hsm.actors.message.ClusterMessage;
import io.craton.hsm.actors.session.SessionListener;
import io.craton.hsm.actors.session.SessionMessage;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.lease.Invalidation;
import io.craton.hsm.core.lease.Revocation;
import io.craton.hsm.core.limit.LimitedOperation;
import io.craton.hsm.core.limit.UseBlock;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** A message to a node's edge actor. */
public sealed interface EdgeMessage extends ClusterMessage {
    /**
     * A revocation from a token's leader. The node drops the named entries, or everything if it missed an earlier
     * revocation, and then confirms.
     */
    record Revoke(SlotId slot, long term, Revocation revocation, ActorRef<TokenMessage> confirmTo)
            implements EdgeMessage {}

    /** All revocations up to {@code stamp} have taken effect everywhere. Nodes remember this for the next leader. */
    record Settled(SlotId slot, long stamp) implements EdgeMessage {}

    /** A token's leader is about to write a change that affects cached searches. The node drops them and confirms. */
    record Invalidate(SlotId slot, Invalidation invalidation, ActorRef<TokenMessage> confirmTo)
            implements EdgeMessage {}

    /**
     * An operator closed one or all of an application's sessions, so the node must stop its copies. Sent before the
     * corresponding {@link Revoke}, so that a node that confirms the revocation has already stopped them.
     */
    record Evict(SlotId slot, ApplicationId application, Optional<SessionHandle> session) implements EdgeMessage {}

    /** A token's leader asks the node to give up a block of uses, because another node or a reader needs the count. */
    record RecallUses(SlotId slot, ObjectHandle key, LimitedOperation operation, UseBlock block)
            implements EdgeMessage {}

    /** Starts a session's actor on this node. Never sent to another node. */
    record Host(
            SessionHandle session,
            boolean hasJournal,
            SessionListener listener,
            Consumer<ActorRef<SessionMessage>> started)
            implements EdgeMessage {}

    /** Internal: renews the leases in use. */
    enum Renew implements EdgeMessage {
        RENEW
    }
}
