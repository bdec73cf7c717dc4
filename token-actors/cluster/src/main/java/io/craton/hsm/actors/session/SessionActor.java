package io.craton.hsm.actors.session;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionJournalSize;
import io.craton.hsm.core.session.SessionMachine;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Reads and writes the journal of a session, in the Raft group of its token, for one copy of the session. When the
 * application moves to another node, a copy is started there from the journal and writes first. The journal's fence then
 * rejects this actor's next write, which stops it.
 */
public final class SessionActor extends EventSourcedBehavior<SessionMessage, SessionEvent, SessionState> {
    /** A rejected write is the normal end of a copy: the session has moved or ended. The parent learns the cause. */
    private static final BackoffSupervisorStrategy STOP_QUIETLY = SupervisorStrategy.restartWithBackoff(
                    Duration.ofSeconds(1), Duration.ofSeconds(1), 0)
            .withMaxRestarts(0)
            .withLoggingEnabled(false);

    /**
     * How long changes with a receipt may wait for their write. A commit costs as much CPU time as a hundred changes,
     * and waiting loses nothing: the client holds the receipts, and a session does not outlive its client.
     */
    static final Duration WRITE_DELAY = Duration.ofSeconds(5);

    /** The journal keeps at most twice this many events of a session. */
    private static final int SNAPSHOT_EVERY = 256;

    private static final String NAME = "session-";

    private final Consensus consensus;
    private final SessionHandle handle;
    private final boolean isNew;
    private final SessionListener listener;
    private final ActorContext<SessionMessage> context;
    private final TimerScheduler<SessionMessage> timers;
    private final SessionJournalSize size = new SessionJournalSize();

    /** Whether the next snapshot replaces everything before it. */
    private boolean isCompacting;

    /**
     * The actor of {@code handle} in {@code group}.
     *
     * @param isNew whether the session was just opened
     */
    public static Behavior<SessionMessage> create(
            Consensus consensus, SessionHandle handle, int group, boolean isNew, SessionListener listener) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new SessionActor(consensus, handle, group, isNew, listener, context, timers)));
    }

    /** The persistence id of {@code handle} in {@code group}. */
    public static String persistenceId(Consensus consensus, SessionHandle handle, int group) {
        return consensus.roamingId(group, NAME + handle.value());
    }

    /** The state of a session in this node's replica. It may be stale. Blocks on disk I/O. */
    public static SessionState inReplica(Consensus consensus, SessionHandle handle, int group) {
        SessionState state = SessionState.fresh(handle);
        for (Object persisted : consensus.history(persistenceId(consensus, handle, group))) {
            state = persisted instanceof SessionState snapshot
                    ? snapshot
                    : SessionMachine.evolve(state, (SessionEvent) persisted);
        }
        return state;
    }

    /** The session with this persistence id, or empty if it is not a session's id. */
    public static Optional<SessionHandle> sessionOf(String persistenceId) {
        int number = persistenceId.lastIndexOf(NAME) + NAME.length();
        return number >= NAME.length() && persistenceId.substring(number).matches("\\d{1,18}")
                ? Optional.of(new SessionHandle(Long.parseLong(persistenceId.substring(number))))
                : Optional.empty();
    }

    private SessionActor(
            Consensus consensus,
            SessionHandle handle,
            int group,
            boolean isNew,
            SessionListener listener,
            ActorContext<SessionMessage> context,
            TimerScheduler<SessionMessage> timers) {
        super(PersistenceId.ofUniqueId(persistenceId(consensus, handle, group)), STOP_QUIETLY);
        this.consensus = consensus;
        this.handle = handle;
        this.isNew = isNew;
        this.listener = listener;
        this.context = context;
        this.timers = timers;
        if (isNew) {
            consensus.beginsUnwritten(persistenceId().id());
        }
    }

    @Override
    public SessionState emptyState() {
        return SessionState.fresh(handle);
    }

    @Override
    public CommandHandler<SessionMessage, SessionEvent, SessionState> commandHandler() {
        return (_, message) -> handle(message);
    }

    @Override
    public EventHandler<SessionState, SessionEvent> eventHandler() {
        return (state, event) -> {
            size.applied(event);
            return SessionMachine.evolve(state, event);
        };
    }

    /** A session that was just opened has nothing to recover. */
    @Override
    public Recovery recovery() {
        return isNew ? Recovery.disabled() : super.recovery();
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
        return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 1).withDeleteEventsOnSnapshot();
    }

    /** An extra snapshot serves to discard records sealed under a former cluster key, or large destroyed objects. */
    @Override
    public boolean shouldSnapshot(SessionState state, SessionEvent event, long sequenceNumber) {
        boolean isOutdated = size.compactsTo(state);
        isCompacting |= isOutdated;
        return isOutdated || event instanceof SessionEvent.Resealed(List<StoredObject> objects) && objects.isEmpty();
    }

    private void saved(long sequenceNr) {
        if (isCompacting) {
            isCompacting = false;
            consensus.compactLater(persistenceId().id(), sequenceNr);
        }
    }

    @Override
    public SignalHandler<SessionState> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), state -> {
                    size.recovered(state);
                    listener.recovered(state);
                })
                .onSignal(
                        SnapshotCompleted.class, (_, it) -> saved(it.metadata().sequenceNr()))
                .onSignal(
                        RecoveryFailed.class,
                        (_, it) -> context.getLog()
                                .warn("session {} cannot be read from the journal", handle.value(), it.getFailure()))
                .onSignal(PostStop.instance(), _ -> listener.stopped())
                .build();
    }

    private Effect<SessionEvent, SessionState> handle(SessionMessage message) {
        return switch (message) {
            case WRITE -> {
                timers.cancel(SessionMessage.WRITE);
                List<SessionEvent> events = listener.nextWrite();
                yield events.isEmpty()
                        ? Effect().none()
                        : Effect().persist(events).thenRun(_ -> listener.written());
            }
            case WRITE_LATER -> {
                timers.startSingleTimer(SessionMessage.WRITE, WRITE_DELAY);
                yield Effect().none();
            }
            case LEAVE -> Effect().stop();
        };
    }
}
