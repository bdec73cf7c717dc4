package io.craton.hsm.actors.agreed;

import io.craton.hsm.actors.journal.AgreedSnapshot;
import io.craton.hsm.actors.journal.RecentChanges;
import io.craton.hsm.actors.journal.RecentChanges.ChangeId;
import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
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
 * The actor that holds one agreed state for one leadership term of the meta group. Each change is written as its events
 * and its ID, and the state's version is the number of these records. Reads are answered only after a leadership check
 * that began after the request, so a deposed leader returns nothing stale. The journal rejects a deposed leader's
 * writes.
 *
 * <p>The actor sends nothing to itself. During a write Pekko holds back a bounded number of messages and drops the
 * others, which is harmless only for requests, because their senders repeat them.
 */
final class AgreedKeeper<S, E> extends EventSourcedBehavior<AgreedMessage, Object, AgreedSnapshot<S>> {
    private static final int SNAPSHOT_EVERY = 256;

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
        super(PersistenceId.ofUniqueId(kind.persistenceId(consensus)));
        this.kind = kind;
        this.consensus = consensus;
        this.term = term;
        this.context = context;
    }

    @Override
    public AgreedSnapshot<S> emptyState() {
        return kind.blankSnapshot();
    }

    @Override
    public CommandHandler<AgreedMessage, Object, AgreedSnapshot<S>> commandHandler() {
        return this::handle;
    }

    @Override
    public EventHandler<AgreedSnapshot<S>, Object> eventHandler() {
        return kind::after;
    }

    /**
     * After a rejection Pekko logs the cause and stops this actor; the next message starts a new one. A failed write gets no reply: it may
     * have been committed, and the sender finds that out by trying again.
     */
    @Override
    public SignalHandler<AgreedSnapshot<S>> signalHandler() {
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

    private Effect<Object, AgreedSnapshot<S>> handle(AgreedSnapshot<S> now, AgreedMessage message) {
        long version = lastSequenceNumber(context);
        Supplier<AgreedReply> current = () -> current(version, now.state());
        return switch (message) {
            case AgreedMessage.Read it -> whileLeading(it.replyTo(), current);
            case AgreedMessage.ReadIfChanged it ->
                whileLeading(it.replyTo(), it.version() == version ? AgreedReply.Unchanged::new : current);
            case AgreedMessage.Append it ->
                it.id().version() == version ? append(it) : find(now.recent(), it.id(), it.replyTo(), current);
            case AgreedMessage.FindChange it -> find(now.recent(), it.id(), it.replyTo(), AgreedReply.Unchanged::new);
        };
    }

    private Effect<Object, AgreedSnapshot<S>> append(AgreedMessage.Append it) {
        List<Object> records = new ArrayList<>();
        it.events().forEach(event -> records.add(kind.eventType().decode().apply(event.toByteArray())));
        records.add(it.id());
        persisting = it;
        return Effect().persist(records).thenRun(_ -> it.replyTo().tell(new AgreedReply.Appended()));
    }

    @Override
    public boolean shouldSnapshot(AgreedSnapshot<S> state, Object record, long sequenceNumber) {
        return persisting != null && persisting.thenSnapshot();
    }

    private Effect<Object, AgreedSnapshot<S>> find(
            RecentChanges recent, ChangeId id, ActorRef<AgreedReply> replyTo, Supplier<AgreedReply> notCommitted) {
        if (recent.contains(id)) {
            replyTo.tell(new AgreedReply.Appended());
            return Effect().none();
        }
        return whileLeading(replyTo, recent.isTooOld(id) ? AgreedReply.Forgotten::new : notCommitted);
    }

    /** @param reply runs on another thread, and describes the state at the arrival of the request */
    private Effect<Object, AgreedSnapshot<S>> whileLeading(ActorRef<AgreedReply> replyTo, Supplier<AgreedReply> reply) {
        Executor executor = context.getExecutionContext();
        var _ = consensus
                .confirmLeadership(AgreedStates.GROUP, term)
                .thenRun(() -> executor.execute(() -> replyTo.tell(reply.get())));
        return Effect().none();
    }

    private AgreedReply current(long version, S state) {
        byte[] encoded = kind.stateType().encode().apply(state);
        return encoded.length <= AgreedReply.MAX_STATE_BYTES
                ? new AgreedReply.Current(version, Octets.wrap(encoded))
                : new AgreedReply.TooLarge();
    }
}
