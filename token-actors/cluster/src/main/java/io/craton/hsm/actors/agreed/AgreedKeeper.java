package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.Octets;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.JournalPersistRejected;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * The actor that holds one agreed state for one leadership term of the meta group. The state's version is its number of
 * events. Reads are answered only after a leadership check that began after the request, so a deposed leader returns
 * nothing stale. The journal rejects a deposed leader's writes.
 */
final class AgreedKeeper<S, E> extends EventSourcedBehavior<AgreedMessage, E, S> {
    private static final int SNAPSHOT_EVERY = 256;
    private static final long NO_VERSION = -1;

    private final AgreedKind<S, E> kind;
    private final Consensus consensus;
    private final long term;
    private final ActorContext<AgreedMessage> context;

    /** The latest request that was passed to the journal. Pekko holds back other messages until the journal has answered. */
    private AgreedMessage.@Nullable Append persisting;

    static <S, E> Behavior<AgreedMessage> create(AgreedKind<S, E> kind, Consensus consensus, long term) {
        return Behaviors.setup(context -> new AgreedKeeper<>(kind, consensus, term, context));
    }

    private AgreedKeeper(AgreedKind<S, E> kind, Consensus consensus, long term, ActorContext<AgreedMessage> context) {
        super(PersistenceId.ofUniqueId(consensus.residentId(AgreedStates.GROUP, kind.name())));
        this.kind = kind;
        this.consensus = consensus;
        this.term = term;
        this.context = context;
    }

    @Override
    public S emptyState() {
        return kind.blank();
    }

    @Override
    public CommandHandler<AgreedMessage, E, S> commandHandler() {
        return this::handle;
    }

    @Override
    public EventHandler<S, E> eventHandler() {
        return kind.evolve()::apply;
    }

    /**
     * After a rejection Pekko logs the cause and stops this actor; the next message starts a new one. A failed write gets no reply: it may
     * have been committed, and the sender finds that out by trying again.
     */
    @Override
    public SignalHandler<S> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(JournalPersistRejected.class, (_, _) -> reportRejection())
                .build();
    }

    private void reportRejection() {
        if (persisting != null) {
            persisting.replyTo().tell(new AgreedReply.Rejected());
        }
    }

    @Override
    public String journalPluginId() {
        return consensus.journalPluginId();
    }

    @Override
    public String snapshotPluginId() {
        return consensus.snapshotPluginId();
    }

    @Override
    public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 2).withDeleteEventsOnSnapshot();
    }

    private Effect<E, S> handle(S state, AgreedMessage message) {
        return switch (message) {
            case AgreedMessage.Read(ActorRef<AgreedReply> replyTo) -> confirm(NO_VERSION, replyTo);
            case AgreedMessage.ReadIfChanged(long known, ActorRef<AgreedReply> replyTo) -> confirm(known, replyTo);
            case AgreedMessage.Append it ->
                it.version() == version() && !it.events().isEmpty() ? append(it) : confirm(NO_VERSION, it.replyTo());
            case AgreedMessage.Confirmed(boolean leads, long known, ActorRef<AgreedReply> replyTo) -> {
                if (leads) {
                    replyTo.tell(known == version() ? new AgreedReply.Unchanged() : current(state));
                }
                yield Effect().none();
            }
        };
    }

    private Effect<E, S> append(AgreedMessage.Append it) {
        List<E> events = it.events().stream()
                .map(event -> kind.eventType().decode().apply(event.toByteArray()))
                .toList();
        long after = version() + events.size();
        persisting = it;
        return Effect().persist(events).thenRun(_ -> it.replyTo().tell(new AgreedReply.Appended(after)));
    }

    @Override
    public boolean shouldSnapshot(S state, E event, long sequenceNumber) {
        return persisting != null && persisting.thenSnapshot();
    }

    private Effect<E, S> confirm(long known, ActorRef<AgreedReply> replyTo) {
        context.pipeToSelf(
                consensus.confirmLeadership(AgreedStates.GROUP, term),
                (_, failure) -> new AgreedMessage.Confirmed(failure == null, known, replyTo));
        return Effect().none();
    }

    private long version() {
        return lastSequenceNumber(context);
    }

    private AgreedReply current(S state) {
        byte[] encoded = kind.stateType().encode().apply(state);
        return encoded.length <= AgreedReply.MAX_STATE_BYTES
                ? new AgreedReply.Current(version(), Octets.wrap(encoded))
                : new AgreedReply.TooLarge();
    }
}
