package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.message.Consensus;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.actors.protocol.TokenReply;
import io.craton.hsm.actors.session.SessionActor;
import io.craton.hsm.actors.token.TokenClient;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.KeyScope;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.residency.ResidencyMachine.Event;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a call's session. A session that is not on this node is moved here: the token's leader confirms that it exists
 * and belongs to the application, and its actor is restarted from the journal. {@link Residencies} tracks the local
 * copies. Thread-safe.
 */
public final class SessionRegistry {
    private static final Logger LOG = LoggerFactory.getLogger(SessionRegistry.class);

    /** How many successive copies of a session a call waits for. Each may be replaced while the application moves. */
    private static final int MAX_COPIES = 4;

    /** Sessions that one call moves here at a time. If more are missing, the empty ones stay where they are. */
    public static final int MAX_PARALLEL_ARRIVALS = 64;

    private final Consensus consensus;
    private final TokenClient tokens;
    private final List<EdgeToken> edgeTokens;
    private final Residencies residencies;
    private final Map<Arrival, CompletableFuture<Outcome<EdgeSession>>> arriving = new ConcurrentHashMap<>();

    /** A session that is being moved here for an application, which may turn out not to own it. */
    private record Arrival(SessionHandle session, ApplicationId application) {}

    public SessionRegistry(
            Consensus consensus, TokenClient tokens, List<EdgeToken> edgeTokens, Residencies residencies) {
        this.consensus = consensus;
        this.tokens = tokens;
        this.edgeTokens = edgeTokens;
        this.residencies = residencies;
    }

    /** The applications and sessions on this node. */
    public Residencies residencies() {
        return residencies;
    }

    public boolean isKnownSlot(SlotId slot) {
        return slot.value() < edgeTokens.size();
    }

    public EdgeToken token(SlotId slot) {
        return edgeTokens.get(slot.value());
    }

    /**
     * The application's sessions in a slot, with their objects. Moves all of them here if necessary, because after a
     * failover the application still has the sessions that it has not used yet. May leave out
     * {@link EmptySessions}.
     */
    public Outcome<List<EdgeSession>> all(Call call, SlotId slot) {
        return listSessions(call, slot).flatMap(_ -> moveAllHere(withEarlierDeadline(call), slot));
    }

    /** Like {@link #all}, but may leave out sessions that have never had an object. */
    public Outcome<List<EdgeSession>> owners(Call call, SlotId slot) {
        return residencies.owners().of(call, slot).map(Outcome::done).orElseGet(() -> all(call, slot));
    }

    /** A client that gets no answer by its deadline moves again, and all copies here would be stale. */
    private static Call withEarlierDeadline(Call call) {
        return call.until(call.deadlineNanos() - call.remainingNanos() / 4);
    }

    /** A takeover reads the journal behind a barrier. After one, the replica is recent enough to read the others. */
    private void discoverEmpty(Call call, SlotId slot) {
        List<SessionHandle> missing = missing(call, slot);
        if (missing.size() > MAX_PARALLEL_ARRIVALS
                && session(call, missing.getFirst()).flatMap(first -> awaitReady(first, call))
                        instanceof Outcome.Done<EdgeSession>(EdgeSession arrived)
                && !arrived.isBehind(call)) {
            residencies.owners().emptyOf(call.application()).discover(call, () -> missing(call, slot), this::isEmpty);
        }
    }

    /** A session that has used receipts may have objects that are not in the journal. */
    private boolean isEmpty(SessionHandle session) {
        SessionState state = SessionActor.inReplica(consensus, session, consensus.groupOf(session.slot()));
        return state.objects().isEmpty() && state.receipts().isEmpty();
    }

    private Outcome<List<EdgeSession>> moveAllHere(Call call, SlotId slot) {
        discoverEmpty(call, slot);
        Queue<SessionHandle> waiting = new ConcurrentLinkedQueue<>(missing(call, slot));
        AtomicBoolean lacksMemory = new AtomicBoolean();
        try (ExecutorService arrivals = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = Math.min(waiting.size(), MAX_PARALLEL_ARRIVALS); i > 0; i--) {
                arrivals.execute(() -> moveHere(call, waiting, lacksMemory));
            }
        }
        if (lacksMemory.get()) {
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
        if (!missing(call, slot).isEmpty()) {
            return Outcome.refused(tokens.noAnswerFault(slot));
        }
        List<EdgeSession> all = new ArrayList<>();
        EmptySessions empty = residencies.owners().emptyOf(call.application());
        for (EdgeSession session : residencies.sessionsOf(call.application(), slot)) {
            if (session.isBehind(call) && empty.contains(session.handle(), call)) {
                continue;
            }
            switch (awaitReady(session, call)) {
                case Outcome.Done<EdgeSession>(EdgeSession ready) -> all.add(ready);
                case Outcome.Refused<EdgeSession>(Fault fault, var _) -> {
                    // A session that has ended meanwhile has no objects left.
                    if (fault != Fault.SESSION_HANDLE_INVALID) {
                        return Outcome.refused(fault);
                    }
                }
            }
        }
        return Outcome.done(all);
    }

    /** Moves one session after another. Those that have arrived by the deadline stay, and the next call continues. */
    private void moveHere(Call call, Queue<SessionHandle> waiting, AtomicBoolean lacksMemory) {
        while (call.remainingNanos() > 0 && !lacksMemory.get() && waiting.poll() instanceof SessionHandle handle) {
            Outcome<EdgeSession> arrived = session(call, handle).flatMap(session -> awaitReady(session, call));
            if (arrived.isRefused(Fault.DEVICE_MEMORY)) {
                lacksMemory.set(true);
            }
        }
    }

    private List<SessionHandle> missing(Call call, SlotId slot) {
        EmptySessions empty = residencies.owners().emptyOf(call.application());
        return residencies.of(call.application()).stream()
                .flatMap(residency -> residency.missing(slot, call.moves()).stream())
                .filter(session -> !empty.contains(session, call))
                .toList();
    }

    /** Asks the token for the application's sessions, unless this node already knows them. */
    private Outcome<Outcome.Unit> listSessions(Call call, SlotId slot) {
        ApplicationId application = call.application();
        String residency = residencies.asking(application, slot);
        if (residencies
                .of(application)
                .filter(here -> here.knowsAll(slot, call.moves()))
                .isPresent()) {
            return Outcome.OK;
        }
        Outcome<TokenReply.Attached> attached =
                tokens.ask(call, slot, replyTo -> new TokenMessage.AttachApplication(application, residency, replyTo));
        residencies.happened(
                application,
                attached instanceof Outcome.Done<TokenReply.Attached>(var it)
                        ? new Event.Listed(residency, slot, call.moves(), it.sessions())
                        : new Event.Unanswered(residency, slot));
        return attached.map(_ -> Outcome.Unit.UNIT);
    }

    /** Refuses a scope whose session or slot does not exist. */
    public Outcome<?> require(Call call, KeyScope scope) {
        return scope.session()
                .<Outcome<?>>map(handle -> session(call, handle))
                .orElseGet(() -> isKnownSlot(scope.slot()) ? Outcome.OK : Outcome.refused(Fault.SLOT_ID_INVALID));
    }

    /**
     * The application's session, moved here if necessary. Its objects may load later; see {@link EdgeSession#ready}.
     * Without a majority it may be stale; see {@link EdgeSession#isBehind}.
     */
    public Outcome<EdgeSession> session(Call call, SessionHandle handle) {
        Outcome<EdgeSession> here = here(call, handle);
        if (here != null) {
            return here;
        }
        if (!handle.isWellFormed() || !isKnownSlot(handle.slot())) {
            return Outcome.refused(Fault.SESSION_HANDLE_INVALID);
        }
        return arrive(call, handle);
    }

    /**
     * Looks up the local copy. Returns null if the session must be moved here, or reloaded because the application has
     * used another node.
     */
    private @Nullable Outcome<EdgeSession> here(Call call, SessionHandle handle) {
        EdgeSession here = residencies.session(handle);
        if (here == null || !here.isOpen()) {
            return null;
        }
        if (!here.application().equals(call.application())) {
            return Outcome.refused(Fault.SESSION_HANDLE_INVALID);
        }
        return here.isBehind(call) && !tokens.isWithoutMajority(handle.slot()) ? null : Outcome.done(here);
    }

    /** The session that owns a session object which the application uses in the session {@code near}. */
    public Outcome<EdgeSession> owner(Call call, SessionHandle near, ObjectHandle object) {
        return session(call, object.owner(near));
    }

    /** Executes a command in a session. It is answered after its commit, or with a receipt in {@code call}. */
    public Outcome<Result> execute(Call call, SessionHandle handle, SessionCommand command) {
        return change(
                call,
                handle,
                here -> here.changes().execute(command, call, here.token().isLeased()));
    }

    /** Applies {@code step} to a session's copy. If the copy stops before answering, moves the session here again. */
    public <T> Outcome<T> change(Call call, SessionHandle handle, Function<EdgeSession, Future<Outcome<T>>> step) {
        while (true) {
            EdgeSession here;
            switch (session(call, handle)) {
                case Outcome.Done<EdgeSession>(EdgeSession found) -> here = found;
                case Outcome.Refused<EdgeSession> refused -> {
                    return refused.asRefusal();
                }
            }
            if (tokens.isWithoutMajority(handle.slot()) || here.isBehind(call)) {
                return Outcome.refused(Fault.NO_MAJORITY);
            }
            Optional<Outcome<T>> answer = answerOf(here, step.apply(here), call);
            if (answer.isPresent()) {
                return answer.get();
            }
        }
    }

    /** Waits until a copy has committed its changes so far. Empty if it stops first: what it showed is then void. */
    public Optional<Outcome<Outcome.Unit>> awaitCommit(EdgeSession copy, Call call) {
        return answerOf(copy, copy.changes().commit().thenApply(_ -> Outcome.OK), call);
    }

    /** Empty if the copy has stopped, and the call should try the next one. */
    private <T> Optional<Outcome<T>> answerOf(EdgeSession copy, Future<Outcome<T>> answer, Call call) {
        SlotId slot = copy.handle().slot();
        try {
            return Optional.of(tokens.awaitWithMajority(slot, answer, call.deadlineNanos()));
        } catch (TimeoutException e) {
            return Optional.of(Outcome.refused(tokens.noAnswerFault(slot)));
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof SessionMovedException)) {
                throw new IllegalStateException("a change of a session failed", e.getCause());
            }
            LOG.debug("session {} moved while it was asked", copy.handle().value());
            if (copy.changes().refusal().isPresent()) {
                return copy.changes().refusal().map(Outcome::refused);
            }
            return call.remainingNanos() > 0 ? Optional.empty() : Optional.of(Outcome.refused(Fault.DEVICE_ERROR));
        }
    }

    private Outcome<EdgeSession> arrive(Call call, SessionHandle handle) {
        Arrival arrival = new Arrival(handle, call.application());
        CompletableFuture<Outcome<EdgeSession>> mine = new CompletableFuture<>();
        CompletableFuture<Outcome<EdgeSession>> first = arriving.putIfAbsent(arrival, mine);
        if (first != null) {
            // The other call may predate a move, or may have had an earlier deadline.
            Outcome<EdgeSession> joined = await(first, call);
            boolean mayTry = joined.isDone() || joined.isRefused(Fault.DEVICE_ERROR) && call.remainingNanos() > 0;
            return mayTry ? session(call, handle) : joined;
        }
        Outcome<EdgeSession> arrived = Outcome.refused(Fault.DEVICE_ERROR);
        try {
            arrived = resume(call, handle);
            return arrived;
        } finally {
            arriving.remove(arrival, mine);
            mine.complete(arrived);
        }
    }

    private Outcome<EdgeSession> resume(Call call, SessionHandle handle) {
        Outcome<EdgeSession> here = here(call, handle);
        if (here != null) {
            return here;
        }
        ApplicationId application = call.application();
        String residency = residencies.asking(application, handle.slot());
        residencies.happened(application, new Event.Sought(handle));
        boolean wantsAll = residencies
                .of(application)
                .filter(known -> known.name().equals(residency) && known.knowsAll(handle.slot(), call.moves()))
                .isEmpty();
        long askedNanos = System.nanoTime();
        Outcome<TokenReply.Attached> asked = tokens.ask(
                call,
                handle.slot(),
                replyTo -> new TokenMessage.AttachSession(application, handle, residency, wantsAll, replyTo));
        if (!(asked instanceof Outcome.Done<TokenReply.Attached>(var attached))) {
            boolean hasEnded = asked.isRefused(Fault.SESSION_HANDLE_INVALID);
            residencies.happened(application, new Event.Unconfirmed(residency, handle, hasEnded));
            return asked.asRefusal();
        }
        token(handle.slot()).noteDevice(handle, attached.device(), askedNanos);
        token(handle.slot()).store(application, attached.facts());
        Event confirmed =
                new Event.Confirmed(residency, handle, attached.facts().readWrite(), call.moves(), attached.sessions());
        return residencies
                .happened(application, confirmed)
                .map(Outcome::done)
                .orElse(Outcome.refused(Fault.SESSION_HANDLE_INVALID)); // it was closed meanwhile
    }

    /** Waits until the session's objects are loaded and returns the copy that is current then. */
    Outcome<EdgeSession> awaitReady(EdgeSession session, Call call) {
        Outcome<EdgeSession> copy = Outcome.done(session);
        for (int i = 0; i < MAX_COPIES && copy instanceof Outcome.Done<EdgeSession>(EdgeSession awaited); i++) {
            Optional<Outcome<EdgeSession>> ready =
                    answerOf(awaited, awaited.ready().thenApply(Outcome::done), call);
            if (ready.isPresent()) {
                boolean isAhead =
                        ready.get() instanceof Outcome.Done<EdgeSession>(var loaded) && loaded.isAheadOf(call);
                return isAhead ? Outcome.refused(Fault.NO_MAJORITY) : ready.get();
            }
            // The copy has stopped. Only the token's leader knows whether the session has ended.
            copy = session(call, session.handle());
        }
        return copy.flatMap(_ -> Outcome.refused(Fault.DEVICE_ERROR));
    }

    private static Outcome<EdgeSession> await(CompletableFuture<Outcome<EdgeSession>> arrival, Call call) {
        try {
            return TokenClient.await(arrival, call.deadlineNanos());
        } catch (TimeoutException | ExecutionException e) {
            return Outcome.refused(Fault.DEVICE_ERROR);
        }
    }
}
