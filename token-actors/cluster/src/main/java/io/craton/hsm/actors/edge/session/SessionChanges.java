package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.memory.FootprintCharge;
import io.craton.hsm.actors.seal.Resealer;
import io.craton.hsm.actors.session.SessionListener;
import io.craton.hsm.actors.session.SessionMessage;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.memory.MemoryBudget.Share;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.PresentedReceipts;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.ReceiptState;
import io.craton.hsm.core.session.SessionBuffer;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.session.SessionEvent;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a session's copy. They are decided on the caller's thread, and the session's actor writes them
 * afterwards. An answer without a receipt waits for that. Futures fail with {@link SessionMovedException} if the copy
 * stops first. Thread-safe.
 */
public final class SessionChanges implements SessionListener {
    private static final CompletableFuture<Outcome.Unit> COMMITTED =
            CompletableFuture.completedFuture(Outcome.Unit.UNIT);

    /** The copy that these changes belong to. */
    interface Owner {
        /** Called under the lock, with the objects that have changed. */
        void changed(SessionState state, List<StoredObject> objects);

        /** The actor has failed, and another one must write the rest. */
        void needsActor();

        /** The copy will not write again. Called once, without the lock. */
        void stopped();
    }

    /** @param node this node's name */
    record TakeOver(String node, long moves) {}

    private record Waiter(long changes, CompletableFuture<Outcome.Unit> committed) {}

    private enum Phase {
        LOADING,
        /** The takeover is not committed yet. */
        TAKING_OVER,
        SERVING,
        /** It writes the remaining changes and accepts no others. */
        LEAVING,
        /** It waits for its actor to stop. */
        STOPPING,
        STOPPED
    }

    private final SessionHandle handle;
    private final Optional<TakeOver> takeOver;
    private final ReceiptKeys keys;
    private final Owner owner;
    private final FootprintCharge charge;
    private final CompletableFuture<Outcome.Unit> ready = new CompletableFuture<>();
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private SessionBuffer buffer;
    private Phase phase = Phase.LOADING;
    private @Nullable ActorRef<SessionMessage> actor;
    private ReceiptKeys.@Nullable Key key;

    /** Whether the present actor has read the journal. */
    private boolean isRecovered;

    /** Whether the actor is writing or was told to. */
    private boolean isWriting;

    private boolean isWriteScheduled;
    private volatile Optional<Fault> refusal = Optional.empty();

    /**
     * @param takeOver empty if the session was just opened
     * @param charge follows the size of the copy, and is closed when the copy stops
     */
    SessionChanges(
            SessionHandle handle, Optional<TakeOver> takeOver, ReceiptKeys keys, FootprintCharge charge, Owner owner) {
        this.handle = handle;
        this.takeOver = takeOver;
        this.keys = keys;
        this.owner = owner;
        this.charge = charge;
        this.buffer = bufferOn(SessionState.fresh(handle));
        if (takeOver.isEmpty()) {
            charge.resize(buffer.footprint());
        }
    }

    private SessionBuffer bufferOn(SessionState committed) {
        return new SessionBuffer(committed, objects -> owner.changed(buffer.state(), objects));
    }

    /** Completes when the copy has the session's objects and earlier copies are fenced. */
    CompletableFuture<Outcome.Unit> ready() {
        return ready;
    }

    /**
     * Why the takeover was refused: NO_MAJORITY if the application has moved on since it asked for this copy, and
     * DEVICE_MEMORY if this node has no room for the session.
     */
    Optional<Fault> refusal() {
        return refusal;
    }

    /** Whether the copy is in use and nobody waits for a commit. */
    synchronized boolean isIdle() {
        return phase == Phase.SERVING && waiters.isEmpty();
    }

    /** Runs {@code step} under the lock as soon as the copy is ready, usually at once. */
    private <T> CompletableFuture<T> whenReady(Supplier<CompletableFuture<T>> step) {
        return ready.thenCompose(_ -> {
            synchronized (this) {
                return phase == Phase.SERVING
                        ? step.get()
                        : CompletableFuture.failedFuture(new SessionMovedException());
            }
        });
    }

    /**
     * Executes a command, and records a repeat or a receipt in {@code call}.
     *
     * @param isLeased whether this node is known to be in contact with the cluster
     */
    CompletableFuture<Outcome<Result>> execute(SessionCommand command, Call call, boolean isLeased) {
        Optional<Supplier<Octets>> newKey =
                call.receipts().isAccepted() && isLeased ? Optional.of(() -> keys.generate(handle)) : Optional.empty();
        SessionBuffer.Caller caller = new SessionBuffer.Caller(call.moves(), call.oldestUnanswered(), newKey);
        return whenReady(() -> {
            SessionBuffer.Answer answer = buffer.execute(command, caller, charge::tryResize);
            charge.resize(buffer.footprint());
            CompletableFuture<Outcome.Unit> due = answer.needsCommit() ? commit() : COMMITTED;
            instructActor();
            Optional<Receipt> receipt = answer.receipt().map(change -> key().seal(change));
            return due.thenApply(_ -> {
                if (answer.isRepeat()) {
                    call.retry().set();
                }
                CommittedVersion committed = committedVersion();
                if (command instanceof SessionCommand.Requested && (receipt.isPresent() || committed.version() > 0)) {
                    call.receipts().set(receipt, committed);
                }
                return answer.outcome();
            });
        });
    }

    public synchronized CommittedVersion committedVersion() {
        return buffer.committedVersion();
    }

    /** Destroys the private objects without waiting. */
    public void loggedOut() {
        var _ = whenReady(() -> {
            var _ = buffer.execute(new SessionCommand.DestroyPrivateObjects(), SessionBuffer.Caller.NODE);
            return commit();
        });
    }

    /** Restores the receipts, which are sorted by version, unless they are forged or void. */
    public CompletableFuture<Outcome<PresentedReceipts>> restore(List<Receipt> receipts) {
        return whenReady(() -> {
            long before = buffer.allChanges();
            for (Receipt receipt : receipts) {
                if (buffer.awaits(receipt.version())) {
                    key().open(receipt).ifPresent(buffer::restore);
                    if (!charge.tryResize(buffer.footprint(), Share.EXTENDED)) {
                        // Nothing is written. The client keeps its receipts, and presents them to the next copy.
                        refuse(Fault.DEVICE_MEMORY);
                        instructActor();
                        return CompletableFuture.failedFuture(new SessionMovedException());
                    }
                }
            }
            int restored = (int) (buffer.allChanges() - before);
            return (buffer.isRestoring() ? commit() : COMMITTED)
                    .thenApply(_ -> Outcome.done(new PresentedReceipts(List.of(committedVersion()), restored)));
        });
    }

    private ReceiptKeys.Key key() {
        if (key == null) {
            key = keys.open(handle, buffer.state().receipts().orElseThrow().key());
        }
        return key;
    }

    /** Reseals the objects and the receipt key under the active cluster key, and optionally takes a snapshot. */
    public void reseal(Resealer seals, boolean thenSnapshot) {
        var _ = whenReady(() -> {
            buffer.state()
                    .receipts()
                    .map(ReceiptState::key)
                    .flatMap(stored -> keys.reseal(handle, stored))
                    .ifPresent(buffer::resealKey);
            List<StoredObject> sealed =
                    seals.some(handle.slot(), buffer.state().objects().values());
            if (thenSnapshot || !sealed.isEmpty()) {
                buffer.reseal(sealed);
            }
            return sealed.isEmpty() ? commit() : commit().whenComplete((_, _) -> reseal(seals, thenSnapshot));
        });
    }

    /** See {@link SessionBuffer#isInDoubt}. */
    synchronized boolean isInDoubt(ObjectHandle object, Call call) {
        return buffer.isInDoubt(object, call.oldestUnanswered());
    }

    /** See {@link SessionBuffer#inDoubt}. */
    synchronized List<StoredObject> inDoubt(Call call) {
        return buffer.inDoubt(call.oldestUnanswered());
    }

    /** Completes when all changes so far are committed. Must not be completed or cancelled by the caller. */
    synchronized CompletableFuture<Outcome.Unit> commit() {
        if (buffer.isCommitted()) {
            return COMMITTED;
        }
        if (phase == Phase.STOPPED) {
            return CompletableFuture.failedFuture(new SessionMovedException());
        }
        if (waiters.isEmpty() || waiters.getLast().changes() < buffer.allChanges()) {
            waiters.add(new Waiter(buffer.allChanges(), new CompletableFuture<>()));
        }
        instructActor();
        return waiters.getLast().committed();
    }

    /** Stops the copy when its changes are committed. The session lives on. */
    synchronized void leave() {
        if (phase == Phase.SERVING) {
            phase = Phase.LEAVING;
        } else if (phase == Phase.LOADING || phase == Phase.TAKING_OVER) {
            phase = Phase.STOPPING;
        }
        instructActor();
    }

    /** Stops the copy without writing its remaining changes. */
    public synchronized void discard() {
        if (phase != Phase.STOPPED) {
            phase = Phase.STOPPING;
        }
        charge.close();
        instructActor();
    }

    /** The actor that writes for this copy from now on. */
    public synchronized void hostedBy(ActorRef<SessionMessage> started) {
        actor = started;
        instructActor();
    }

    private boolean isOver() {
        return phase == Phase.STOPPING || phase == Phase.STOPPED;
    }

    private void instructActor() {
        if (phase == Phase.LEAVING && buffer.isCommitted()) {
            phase = Phase.STOPPING;
        }
        if (actor == null) {
            return;
        }
        if (isOver()) {
            actor.tell(SessionMessage.LEAVE);
            actor = null;
        } else if (isRecovered && !isWriting && !buffer.isCommitted()) {
            if (phase != Phase.SERVING || !waiters.isEmpty() || buffer.isHalfFull()) {
                isWriting = true;
                actor.tell(SessionMessage.WRITE);
            } else if (!isWriteScheduled) {
                isWriteScheduled = true;
                actor.tell(SessionMessage.WRITE_LATER);
            }
        }
    }

    @Override
    public synchronized void recovered(SessionState state) {
        isRecovered = true;
        if (phase == Phase.LOADING) {
            load(state);
        } else if (!isOver() && !buffer.resume(state)) {
            phase = Phase.STOPPING;
        }
        advance();
    }

    private void load(SessionState state) {
        SessionBuffer loaded = bufferOn(state);
        if (takeOver.isPresent() && !charge.tryResize(loaded.footprint(), Share.EXTENDED)) {
            refuse(Fault.DEVICE_MEMORY);
            return;
        }
        buffer = loaded;
        if (takeOver.isPresent()
                && !buffer.takeOver(takeOver.get().node(), takeOver.get().moves())) {
            refuse(Fault.NO_MAJORITY);
        } else {
            phase = Phase.TAKING_OVER;
        }
    }

    private void refuse(Fault fault) {
        refusal = Optional.of(fault);
        phase = Phase.STOPPING;
    }

    @Override
    public synchronized List<SessionEvent> nextWrite() {
        List<SessionEvent> events = isOver() ? List.of() : buffer.nextWrite();
        isWriting = !events.isEmpty();
        isWriteScheduled = false;
        return events;
    }

    @Override
    public synchronized void written() {
        buffer.written();
        isWriting = false;
        advance();
    }

    private void advance() {
        charge.resize(buffer.footprint());
        if (phase == Phase.TAKING_OVER && buffer.isCommitted()) {
            phase = Phase.SERVING;
            ready.complete(Outcome.Unit.UNIT);
        }
        while (!waiters.isEmpty() && waiters.getFirst().changes() <= buffer.committedChanges()) {
            waiters.remove().committed().complete(Outcome.Unit.UNIT);
        }
        instructActor();
    }

    /** The client does not present its receipts while it stays on this node, so their changes must be written here. */
    @Override
    public void stopped() {
        synchronized (this) {
            actor = null;
            isRecovered = false;
            isWriting = false;
            isWriteScheduled = false;
            if (phase == Phase.STOPPED) {
                return;
            }
            if (phase != Phase.STOPPING && buffer.hasOpenReceipts()) {
                owner.needsActor();
                return;
            }
            phase = Phase.STOPPED;
            charge.close();
            if (key != null) {
                key.close();
            }
        }
        owner.stopped();
    }

    /** Fails everything that waits. The owner calls this when it has marked the copy as stopped. */
    synchronized void failWaiters() {
        ready.completeExceptionally(new SessionMovedException());
        while (!waiters.isEmpty()) {
            waiters.remove().committed().completeExceptionally(new SessionMovedException());
        }
    }
}
