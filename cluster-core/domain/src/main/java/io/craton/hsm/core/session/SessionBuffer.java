package io.craton.hsm.core.session;

import io.craton.hsm.core.Octets;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.token.Decision;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.StoredObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a session: its committed state, and the changes that wait for the journal. It decides which changes get a
 * {@linkplain Receipt receipt}, which answers wait for the commit, and what is written ({@code docs/adr/0015}). No I/O,
 * clocks or randomness. Not thread-safe.
 */
public final class SessionBuffer {
    /** An upper bound of what the encoding and the seal add to an event, and to each object in it. */
    private static final int OVERHEAD_BYTES = 160;

    /** The heap for a recorded result, the number of an executed request, and the state after a waiting change. */
    private static final int RESULT_BYTES = 256;

    private static final int NUMBER_BYTES = 64;
    private static final int CHANGE_BYTES = 1024;

    /** The hash tables of a copy do not shrink. They keep this much for each entry that they had at their fullest. */
    private static final int TABLE_BYTES = 48;

    private final Consumer<List<StoredObject>> whenChanged;
    private final ExecutedRequests executed;
    private final Deque<Change> changes = new ArrayDeque<>();

    /** For each object, its latest uncommitted attribute change or destruction. */
    private final Map<ObjectHandle, Change> altered = new HashMap<>();

    private SessionState committed;
    private SessionState state;
    private SessionSize size;
    private long committedChanges;
    private long bytes;

    /** The size of the objects that were replaced or destroyed, and stay in memory until that is committed. */
    private long replacedBytes;

    private int mostEntries;
    private int openReceipts;

    /** The application's moves when this copy took the session over. An outdated request has fewer. */
    private long takenOverAt;

    /** The write whose outcome is not known yet. It is repeated unchanged, because it may still take effect. */
    private @Nullable Write write;

    /**
     * @param event empty if only a merged write can record the change
     * @param touched the objects concerned, as they were before and after
     * @param sequence that of the request, or 0 if this copy did not execute one
     */
    private record Change(
            Optional<SessionEvent> event,
            SessionState after,
            List<StoredObject> touched,
            int bytes,
            long replacedBytes,
            long sequence,
            boolean hasReceipt) {

        /** Whether a crash could undo the change, because the client may have no receipt for it. */
        boolean isInDoubt(long oldestUnanswered) {
            return sequence > 0 && (!hasReceipt || sequence >= oldestUnanswered);
        }
    }

    private record Write(List<SessionEvent> events, int changes, SessionState after) {}

    /**
     * The sender of a command.
     *
     * @param oldestUnanswered it holds the receipts of all requests with lower numbers
     * @param receiptKey present if it may get a receipt; creates a sealed key, if the session has none yet
     */
    public record Caller(long moves, long oldestUnanswered, Optional<Supplier<Octets>> receiptKey) {
        /** The node itself. */
        public static final Caller NODE = new Caller(Long.MAX_VALUE, 0, Optional.empty());
    }

    /** The content of a receipt. */
    public record VersionedEvent(long version, SessionEvent event) {}

    /**
     * The answer to a command.
     *
     * @param needsCommit whether it must be held back until all changes so far are committed
     */
    public record Answer(
            Outcome<Result> outcome, boolean isRepeat, Optional<VersionedEvent> receipt, boolean needsCommit) {
        private static Answer afterCommit(Outcome<Result> outcome) {
            return new Answer(outcome, false, Optional.empty(), true);
        }
    }

    /** @param whenChanged called after each change with the objects that it concerns */
    public SessionBuffer(SessionState committed, Consumer<List<StoredObject>> whenChanged) {
        this.committed = committed;
        this.state = committed;
        this.size = SessionSize.of(committed);
        this.whenChanged = whenChanged;
        this.executed = new ExecutedRequests(committed);
    }

    /** The state with all changes, whether committed or not. */
    public SessionState state() {
        return state;
    }

    /** The memory that this copy takes. */
    public Footprint footprint() {
        return Footprint.SESSION
                .plus(size.footprint())
                .plus(Footprint.ofHeap((long) state.results().size() * RESULT_BYTES
                        + (long) executed.size() * NUMBER_BYTES
                        + (long) changes.size() * CHANGE_BYTES
                        + (long) mostEntries * TABLE_BYTES
                        + replacedBytes));
    }

    public CommittedVersion committedVersion() {
        return new CommittedVersion(
                state.handle(), committed.receipts().map(ReceiptState::version).orElse(0L));
    }

    /** The number of changes so far. They are committed once {@link #committedChanges} has reached it. */
    public long allChanges() {
        return committedChanges + changes.size();
    }

    public long committedChanges() {
        return committedChanges;
    }

    public boolean isCommitted() {
        return changes.isEmpty();
    }

    /** Whether changes were acknowledged and are not committed. The copy must then survive a failed write. */
    public boolean hasOpenReceipts() {
        return openReceipts > 0;
    }

    /** Whether it is time to write, so that the commit arrives before the receipts run out. */
    public boolean isHalfFull() {
        return 2 * numbersInUse(state) >= SessionLimits.MAX_OPEN_RECEIPTS || 2 * bytes >= SessionLimits.MAX_OPEN_BYTES;
    }

    /** How far the versions or the object numbers are ahead of the journal. */
    private long numbersInUse(SessionState now) {
        return Math.max(lastAssigned(now) - lastAssigned(committed), now.objectCounter() - committed.objectCounter());
    }

    private static long lastAssigned(SessionState of) {
        return of.receipts().map(ReceiptState::lastAssigned).orElse(0L);
    }

    /**
     * Takes the session over. This must be committed before the copy is used. Returns false if the application has
     * moved on since: the copy that serves it now may have open receipts, and must not be fenced.
     */
    public boolean takeOver(String node, long moves) {
        if (state.ended() || state.isAheadOf(moves)) {
            return false;
        }
        takenOverAt = moves;
        SessionEvent event = new SessionEvent.TakenOver(node);
        SessionState hosted = SessionMachine.evolve(state, event);
        SessionState after = state.receipts()
                .map(receipts -> hosted.with(hosted.objects(), hosted.objectCounter() + receipts.unrecorded())
                        .with(receipts.takenOver(moves)))
                .orElse(hosted);
        append(event, after, 0, false);
        return true;
    }

    /** Decides a command and applies it at once, however much memory that takes. */
    public Answer execute(SessionCommand command, Caller caller) {
        return execute(command, caller, _ -> true);
    }

    /** @param hasRoom whether the copy may grow to a footprint; asked only for new or changed objects */
    public Answer execute(SessionCommand command, Caller caller, Predicate<Footprint> hasRoom) {
        if (state.isAheadOf(caller.moves())) {
            // Its change would void the receipts that the application is about to present.
            return new Answer(Outcome.refused(Fault.NO_MAJORITY), false, Optional.empty(), false);
        }
        if (changes.size() >= SessionLimits.MAX_UNCOMMITTED_CHANGES && command instanceof SessionCommand.Requested) {
            return Answer.afterCommit(Outcome.refused(Fault.DEVICE_ERROR));
        }
        return switch (SessionMachine.decide(state, command, executed::isCertainlyNew)) {
            case Decision.Refused<SessionEvent> refused -> Answer.afterCommit(refused.outcome());
            case Decision.Repeated<SessionEvent>(Result result, boolean _) ->
                new Answer(Outcome.done(result), true, Optional.empty(), true);
            case Decision.Accepted<SessionEvent>(List<SessionEvent> events, Result result) ->
                events.stream().allMatch(event -> fits(event, hasRoom))
                        ? accepted(command, events, Outcome.done(result), caller)
                        : Answer.afterCommit(Outcome.refused(Fault.DEVICE_MEMORY));
        };
    }

    private boolean fits(SessionEvent event, Predicate<Footprint> hasRoom) {
        SessionSize next = size;
        for (StoredObject object : SessionMachine.stored(event)) {
            next = next.replacing(state.object(object.handle()), Optional.of(object));
        }
        boolean grows = next.storedBytes() > size.storedBytes();
        // A caller that does not wait for its answers could otherwise queue thousands of versions of one object.
        boolean queues = event instanceof SessionEvent.ObjectChanged && replacedBytes > 0;
        if (!grows && !queues) {
            return true;
        }
        Footprint wanted = footprint().minus(size.footprint()).plus(next.footprint());
        return (!grows || next.storedBytes() <= SessionLimits.MAX_BYTES)
                && hasRoom.test(wanted.plus(Footprint.ofHeap(replacedBy(event))));
    }

    private Answer accepted(SessionCommand command, List<SessionEvent> events, Outcome<Result> done, Caller caller) {
        if (command instanceof SessionCommand.Requested requested) {
            Optional<VersionedEvent> receipt = events.isEmpty()
                    ? Optional.empty()
                    : change(events.getFirst(), requested.request().sequence(), caller);
            return new Answer(done, false, receipt, !events.isEmpty() && receipt.isEmpty());
        }
        events.forEach(this::append);
        if (command instanceof SessionCommand.DestroyPrivateObjects) {
            state.receipts().map(ReceiptState::loggedOut).ifPresent(this::append);
        }
        return Answer.afterCommit(done);
    }

    private Optional<VersionedEvent> change(SessionEvent event, long sequence, Caller caller) {
        // A withheld receipt undoes its change, which must not make a key extractable again.
        Optional<Supplier<Octets>> key =
                caller.receiptKey().filter(_ -> !(event instanceof SessionEvent.ObjectChanged));
        key.ifPresent(newKey -> append(state.receipts()
                .map(ReceiptState::issuing)
                .orElseGet(() -> ReceiptState.first(newKey.get(), Math.max(takenOverAt, caller.moves())))));
        SessionState evolved = SessionMachine.evolve(state, event);
        SessionState after = state.receipts()
                .map(receipts -> evolved.with(receipts.changed()))
                .orElse(evolved);
        boolean hasReceipt = key.isPresent() && fitsReceipt(event, after);
        executed.add(sequence, caller.oldestUnanswered());
        append(event, after, sequence, hasReceipt);
        return hasReceipt ? Optional.of(new VersionedEvent(lastAssigned(after), event)) : Optional.empty();
    }

    /** The next copy relies on these bounds: it skips that many numbers, and has room for any subset of the receipts. */
    private boolean fitsReceipt(SessionEvent event, SessionState after) {
        int eventBytes = bytesOf(event);
        return isIssuing(committed)
                && numbersInUse(after) <= SessionLimits.MAX_OPEN_RECEIPTS
                && after.objects().size() + changes.size() <= SessionLimits.MAX_OBJECTS
                && eventBytes <= SessionLimits.MAX_RECEIPT_BYTES
                // The memory of a large object is free when the application learns that it is destroyed.
                && replacedBy(event) <= SessionLimits.MAX_RECEIPT_BYTES
                && bytes + eventBytes <= SessionLimits.MAX_OPEN_BYTES;
    }

    private static boolean isIssuing(SessionState of) {
        return of.receipts().filter(ReceiptState::isIssuing).isPresent();
    }

    /** Whether a presented receipt with this version would be restored. */
    public boolean awaits(long version) {
        return state.receipts().filter(receipts -> receipts.awaits(version)).isPresent();
    }

    /** Applies an authentic receipt of an earlier copy, unless it is void. Lower versions are void afterwards. */
    public void restore(VersionedEvent receipt) {
        if (awaits(receipt.version())) {
            SessionState after = SessionMachine.restore(state, receipt.version(), receipt.event());
            SessionMachine.requestOf(receipt.event()).ifPresent(request -> executed.add(request.sequence(), 0));
            append(receipt.event(), after, 0, false);
        }
    }

    /** Whether the answer to presented receipts must wait for the commit. The copy that issued them need not. */
    public boolean isRestoring() {
        return !isIssuing(committed);
    }

    /** Replaces objects with their resealed form. An empty list requests a snapshot. */
    public void reseal(List<StoredObject> objects) {
        append(new SessionEvent.Resealed(objects));
    }

    /** Replaces the receipt key with its resealed form. */
    public void resealKey(Octets key) {
        append(state.receipts().orElseThrow().withKey(key));
    }

    /** Whether an answer about the object must wait for the commit. Its handle proves that its creation is known. */
    public boolean isInDoubt(ObjectHandle object, long oldestUnanswered) {
        Change change = altered.get(object);
        return change != null && change.isInDoubt(oldestUnanswered);
    }

    /** The objects, before and after their changes, that a search must not show or omit before the commit. */
    public List<StoredObject> inDoubt(long oldestUnanswered) {
        List<StoredObject> objects = new ArrayList<>();
        for (Change change : changes) {
            if (change.isInDoubt(oldestUnanswered)) {
                objects.addAll(change.touched());
            }
        }
        return objects;
    }

    private void append(SessionEvent event) {
        append(event, SessionMachine.evolve(state, event), 0, false);
    }

    private void append(ReceiptState receipts) {
        if (!state.receipts().equals(Optional.of(receipts))) {
            append(new Change(Optional.empty(), state.with(receipts), List.of(), 0, 0, 0, false));
        }
    }

    private void append(SessionEvent event, SessionState after, long sequence, boolean hasReceipt) {
        // An empty Resealed must reach the actor, which takes a snapshot then.
        boolean isMerged = after.receipts().isPresent() && !(event instanceof SessionEvent.Resealed);
        Change change = new Change(
                isMerged ? Optional.empty() : Optional.of(event),
                after,
                SessionMachine.touched(state, event),
                bytesOf(event),
                replacedBy(event),
                sequence,
                hasReceipt);
        if (sequence > 0 && !(event instanceof SessionEvent.ObjectsCreated)) {
            change.touched().forEach(object -> altered.put(object.handle(), change));
        }
        append(change);
    }

    private void append(Change change) {
        changes.add(change);
        change.touched().stream()
                .map(StoredObject::handle)
                .distinct()
                .forEach(object -> size =
                        size.replacing(state.object(object), change.after().object(object)));
        state = change.after();
        bytes += change.bytes();
        replacedBytes += change.replacedBytes();
        mostEntries = Math.max(mostEntries, Math.max(state.objects().size(), altered.size()));
        openReceipts += change.hasReceipt() ? 1 : 0;
        whenChanged.accept(change.touched());
    }

    private long replacedBy(SessionEvent event) {
        return SessionMachine.touched(state, event).stream()
                .map(StoredObject::handle)
                .distinct()
                .mapToLong(
                        object -> state.object(object).map(StoredObject::bytes).orElse(0))
                .sum();
    }

    private static int bytesOf(SessionEvent event) {
        return OVERHEAD_BYTES
                + SessionMachine.stored(event).stream()
                        .mapToInt(object -> OVERHEAD_BYTES + object.bytes())
                        .sum();
    }

    /** The events to write next, or none. The same until {@link #written} is called. */
    public List<SessionEvent> nextWrite() {
        if (write == null && !changes.isEmpty()) {
            write = oldestChanges();
        }
        return write == null ? List.of() : write.events();
    }

    private Write oldestChanges() {
        boolean isMerged = changes.getFirst().event().isEmpty();
        List<SessionEvent> events = new ArrayList<>();
        SessionState after = committed;
        int count = 0;
        long writeBytes = 0;
        for (Change change : changes) {
            writeBytes += change.bytes();
            if (count > 0
                    && (writeBytes > SessionLimits.MAX_OPEN_BYTES
                            || change.event().isEmpty() != isMerged)) {
                break;
            }
            change.event().ifPresent(events::add);
            after = change.after();
            count++;
        }
        return new Write(isMerged ? List.of(SessionMachine.merged(committed, after)) : events, count, after);
    }

    /** The events of {@link #nextWrite} are committed. */
    public void written() {
        Write done = Optional.ofNullable(write).orElseThrow();
        write = null;
        for (int i = 0; i < done.changes(); i++) {
            Change change = changes.remove();
            bytes -= change.bytes();
            replacedBytes -= change.replacedBytes();
            openReceipts -= change.hasReceipt() ? 1 : 0;
            for (StoredObject object : change.touched()) {
                altered.computeIfPresent(object.handle(), (_, latest) -> latest == change ? null : latest);
            }
        }
        committed = done.after();
        committedChanges += done.changes();
    }

    /**
     * Continues after a failed write, with the state that the journal has now. Returns false if another copy has taken
     * the session over, or it was deleted.
     */
    public boolean resume(SessionState journal) {
        if (write != null && write.after().equals(journal)) {
            written();
        }
        return committed.equals(journal);
    }
}
