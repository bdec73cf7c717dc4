package io.craton.hsm.actors.token;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.core.Background;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.token.ApplicationState;
import io.craton.hsm.core.token.TokenEvent;
import io.craton.hsm.core.token.TokenState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes ended sessions from the journal, for all tokens that this node leads. It deletes them in batches, so that they share log entries. It outlives the token actors, because a session stays ended after a
 * change of leader. Thread-safe.
 */
public final class EndedSessions implements AutoCloseable {
    /** Maximum concurrent deletions, so that a burst of them does not delay applications' changes. */
    static final int AT_ONCE = 256;

    /** Four times the sessions of a full token. Any beyond this wait for a {@link #sweep}. */
    static final int MAX_WAITING = 65_536;

    /** In each attempt the journal already spends seconds looking for the leader. */
    static final int MAX_TRIES = 5;

    /** Sessions that end within this time are deleted together. */
    private static final Duration BATCH_INTERVAL = Duration.ofMillis(500);

    /** The delay before each attempt. Before the first, it lets a session copy finish writing its last event. */
    private static final Duration PAUSE = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(EndedSessions.class);

    private final Consensus consensus;
    private final Function<Duration, Executor> after;

    /** The sessions that have ended since the batch was begun. */
    private final List<SessionHandle> batch = new ArrayList<>();

    private final Queue<SessionHandle> waiting = new ArrayDeque<>();
    private int underWay;
    /** Whether a warning was logged since the last success. */
    private boolean warned;

    private boolean closed;

    public EndedSessions(Consensus consensus) {
        this(consensus, Background::after);
    }

    EndedSessions(Consensus consensus, Function<Duration, Executor> after) {
        this.consensus = consensus;
        this.after = after;
    }

    /** The sessions ended by {@code event}, which turned {@code before} into {@code after}. */
    static Collection<SessionHandle> of(TokenState before, TokenEvent event, TokenState after) {
        return switch (event) {
            case TokenEvent.SessionClosed it -> List.of(it.session());
            case TokenEvent.SessionEvicted it -> List.of(it.session());
            case TokenEvent.AllSessionsClosed it ->
                sessions(before, it.cause().request().application());
            case TokenEvent.ApplicationEvicted it -> sessions(before, it.application());
            case TokenEvent.ApplicationDetached it ->
                after.application(it.application()).isPresent() ? List.of() : sessions(before, it.application());
            // A token cannot be initialised or blanked while it has sessions.
            case TokenEvent.TokenInitialized _,
                    TokenEvent.TokenBlanked _,
                    TokenEvent.TokenDeleted _,
                    TokenEvent.TokenUndeleted _,
                    TokenEvent.PinUnlocked _,
                    TokenEvent.UnattendedChanged _,
                    TokenEvent.TokenConfigured _,
                    TokenEvent.PinTryCounted _,
                    TokenEvent.PinTryFailed _,
                    TokenEvent.PinProved _,
                    TokenEvent.LoggedIn _,
                    TokenEvent.LoggedOut _,
                    TokenEvent.LoggedInForUse _,
                    TokenEvent.LoginSpent _,
                    TokenEvent.LockedOut _,
                    TokenEvent.PinSet _,
                    TokenEvent.SessionOpened _,
                    TokenEvent.ApplicationAttached _,
                    TokenEvent.ObjectsCreated _,
                    TokenEvent.ObjectChanged _,
                    TokenEvent.ObjectDestroyed _,
                    TokenEvent.EncryptionsReserved _,
                    TokenEvent.Restoring _,
                    TokenEvent.KeyEvent _,
                    TokenEvent.UsesReported _,
                    TokenEvent.SessionsRenumbered _,
                    TokenEvent.Resealed _ -> List.of();
        };
    }

    /** Those of {@code sessions} that the token no longer has: they have ended but were not deleted. */
    static List<SessionHandle> among(Collection<SessionHandle> sessions, TokenState state) {
        Set<SessionHandle> open = state.applications().values().stream()
                .flatMap(application -> application.sessions().keySet().stream())
                .collect(Collectors.toUnmodifiableSet());
        return sessions.stream().filter(session -> !open.contains(session)).toList();
    }

    private static Collection<SessionHandle> sessions(TokenState state, ApplicationId application) {
        return state.application(application)
                .map(ApplicationState::sessions)
                .<Collection<SessionHandle>>map(sessions -> sessions.keySet())
                .orElse(List.of());
    }

    /**
     * Deletes the ended sessions of a token that are still stored, because a leader stopped or a deletion failed.
     *
     * @param actor runs tasks in the token's actor, which leads in {@code term}
     * @param committed the token's state; called in that actor
     */
    void sweep(SlotId slot, long term, Executor actor, Supplier<TokenState> committed) {
        var _ = CompletableFuture.supplyAsync(() -> stored(slot), after.apply(PAUSE))
                .thenApplyAsync(stored -> among(stored, committed.get()), actor)
                .thenCompose(ended -> ended.isEmpty()
                        ? CompletableFuture.<Void>completedFuture(null)
                        // A former leader would take the sessions that its successor has opened for ended ones.
                        : consensus
                                .confirmLeadership(consensus.groupOf(slot), term)
                                .thenRun(() -> forget(ended)))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.debug("leaving ended sessions to the next sweep: {}", failure.toString());
                    }
                });
    }

    private List<SessionHandle> stored(SlotId slot) {
        return consensus.storedIds(consensus.groupOf(slot)).stream()
                .flatMap(id -> SessionActor.sessionOf(id).stream())
                .filter(session -> session.slot().equals(slot))
                .toList();
    }

    /** Schedules the deletion of sessions whose end is committed. */
    void forget(Collection<SessionHandle> ended) {
        if (!ended.isEmpty() && beginsBatch(ended)) {
            after.apply(BATCH_INTERVAL).execute(() -> {
                List<SessionHandle> due = endBatch();
                after.apply(PAUSE).execute(() -> {
                    take(due);
                    fill();
                });
            });
        }
    }

    private synchronized boolean beginsBatch(Collection<SessionHandle> ended) {
        boolean isFirst = batch.isEmpty();
        batch.addAll(ended);
        return isFirst;
    }

    private synchronized List<SessionHandle> endBatch() {
        List<SessionHandle> due = List.copyOf(batch);
        batch.clear();
        return due;
    }

    private synchronized void take(List<SessionHandle> due) {
        int room = closed ? 0 : Math.min(due.size(), MAX_WAITING - waiting.size());
        waiting.addAll(due.subList(0, room));
        if (room < due.size() && !closed) {
            LOG.warn(
                    "not deleting the journals of {} ended sessions: {} deletions are already queued",
                    due.size() - room,
                    waiting.size());
        }
    }

    private void fill() {
        next().forEach(session -> attempt(session, 1));
    }

    private synchronized List<SessionHandle> next() {
        List<SessionHandle> next = new ArrayList<>();
        while (underWay < AT_ONCE && !waiting.isEmpty()) {
            next.add(waiting.remove());
            underWay++;
        }
        return next;
    }

    private void attempt(SessionHandle session, int number) {
        String id = SessionActor.persistenceId(consensus, session, consensus.groupOf(session.slot()));
        CompletionStage<Void> forgotten;
        try {
            forgotten = consensus.forget(id);
        } catch (RuntimeException e) {
            forgotten = CompletableFuture.failedStage(e);
        }
        // Asynchronous to stay off the journal's thread, and to avoid recursion when the stage is already complete.
        var _ = forgotten.whenCompleteAsync((_, failure) -> answered(session, number, failure), Background.NOW);
    }

    private void answered(SessionHandle session, int number, @Nullable Throwable failure) {
        if (mayTryAgain(session, number, failure)) {
            after.apply(PAUSE).execute(() -> attempt(session, number + 1));
        } else {
            fill();
        }
    }

    private synchronized boolean mayTryAgain(SessionHandle session, int number, @Nullable Throwable failure) {
        if (failure == null) {
            warned = false;
        } else if (!closed && number < MAX_TRIES) {
            if (!warned) {
                LOG.warn("cannot delete ended sessions from the journal, will retry: {}", failure.toString());
                warned = true;
            }
            return true;
        } else {
            LOG.info("giving up deleting the journal of ended session {}: {}", session.value(), failure.toString());
        }
        underWay--;
        return false;
    }

    /** Waiting deletions are left to the next leader. */
    @Override
    public synchronized void close() {
        closed = true;
        waiting.clear();
    }
}
