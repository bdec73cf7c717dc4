package io.craton.hsm.actors.edge.session;

import io.craton.hsm.actors.memory.FootprintCharge;
import io.craton.hsm.actors.seal.SealContext;
import io.craton.hsm.actors.view.SessionIndicator;
import io.craton.hsm.core.Octets;
import io.craton.hsm.core.codec.AttributesCodec;
import io.craton.hsm.core.device.DeviceEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.memory.Footprint;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.residency.Residency;
import io.craton.hsm.core.session.SessionState;
import io.craton.hsm.core.token.StoredObject;
import io.craton.hsm.crypto.seal.Sealer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A session's copy on this node: its latest state, the keys of its objects, and its multi-part operations. The state
 * includes changes that are not committed yet; see {@link SessionChanges}. Thread-safe.
 */
public final class EdgeSession implements SessionChanges.Owner {
    /** Maximum multi-part operations per session. PKCS#11 needs one of each kind. */
    public static final int MAX_OPERATIONS = 16;

    /** The node that runs the copy. */
    public interface Host {
        /** The copy's actor has failed, and another one must write its remaining changes. */
        void restart(EdgeSession session);

        /** Called once, before the copy shows its first object. */
        void ownsObjects(EdgeSession session);

        /** A session key that is in the token's device was destroyed. Must not block. */
        void destroyed(EdgeToken token, DeviceEntry key);

        /** Called once, when the copy has stopped. */
        void stopped(EdgeSession session);
    }

    private final ApplicationId application;
    private final SessionHandle handle;
    private final Residency.Copy copy;
    private final EdgeToken token;
    private final Sealer sealer;
    private final Host host;
    private final SessionChanges changes;
    private final Map<ObjectHandle, EdgeObject> objects = new ConcurrentHashMap<>();
    private final Map<Long, ActiveOperation> operations = new ConcurrentHashMap<>();
    private final CompletableFuture<EdgeSession> ready;
    private final CompletableFuture<EdgeSession> over = new CompletableFuture<>();
    private final SessionIndex index =
            new SessionIndex(() -> state().objects(), stored -> opened(stored).attributes());
    private volatile boolean isOwner;
    private volatile SessionState state;
    private volatile boolean open = true;
    private volatile boolean changedByOthers;
    private volatile @Nullable SessionIndicator indicator;

    /** @param takeOverBy this node's name if the session has a journal; empty if it was just opened */
    public EdgeSession(
            ApplicationId application,
            SessionHandle handle,
            Residency.Copy copy,
            EdgeToken token,
            Sealer sealer,
            ReceiptKeys keys,
            Optional<String> takeOverBy,
            Host host) {
        this.application = application;
        this.handle = handle;
        this.copy = copy;
        this.token = token;
        this.sealer = sealer;
        this.host = host;
        this.state = SessionState.fresh(handle);
        this.changes = new SessionChanges(
                handle,
                takeOverBy.map(node -> new SessionChanges.TakeOver(node, copy.moves())),
                keys,
                token.newCharge(application),
                this);
        this.ready = changes.ready().thenApply(_ -> this);
    }

    public SessionHandle handle() {
        return handle;
    }

    public ApplicationId application() {
        return application;
    }

    Residency.Copy copy() {
        return copy;
    }

    public boolean isReadWrite() {
        return copy.readWrite();
    }

    public EdgeToken token() {
        return token;
    }

    public Optional<SessionIndicator> indicator() {
        return Optional.ofNullable(indicator);
    }

    /** Shows the indicator of this call to operators, or none if it has none. */
    public void indicate(Call call) {
        indicator = call.indicator()
                .value()
                .map(it -> new SessionIndicator(handle, call.moves(), it))
                .orElse(null);
    }

    boolean isOpen() {
        return open;
    }

    /** Whether the application has used another node since this copy was made, so that the copy may be stale. */
    boolean isBehind(Call call) {
        return copy.isBehind(call.moves());
    }

    public SessionState state() {
        return state;
    }

    /** Whether the call predates a move, and this copy may still lack the receipts from that time. */
    boolean isAheadOf(Call call) {
        return state.isAheadOf(call.moves());
    }

    public SessionChanges changes() {
        return changes;
    }

    /**
     * Call before another session destroys one of the objects. That call can run while this session is closed, and a
     * crash can undo it until its receipt has arrived.
     */
    public void markChangedByOthers() {
        changedByOthers = true;
    }

    boolean wasChangedByOthers() {
        return changedByOthers;
    }

    /** Whether the copy is loaded and running, and has no multi-part operation and no change in progress. */
    boolean isIdle() {
        return open && operations.isEmpty() && changes.isIdle();
    }

    /** Completes when the actor has recovered the session's objects. */
    CompletableFuture<EdgeSession> ready() {
        return ready;
    }

    /** Completes when this copy has stopped and finished writing. */
    CompletableFuture<EdgeSession> over() {
        return over;
    }

    /** False if the copy has stopped, because its successor may have the key. */
    public boolean lacksDeviceKey(String label) {
        return state.objects().values().stream()
                        .flatMap(object -> object.deviceEntry().stream())
                        .noneMatch(key -> key.label().equals(label))
                && open
                && changes.isIdle();
    }

    /** Returns the session object, unsealed. */
    Optional<EdgeObject> object(ObjectHandle object) {
        // The state is read inside, so that a concurrent change removes the entry afterwards.
        return Optional.ofNullable(objects.computeIfAbsent(
                object, _ -> state.object(object).map(this::opened).orElse(null)));
    }

    /** The objects that match {@code wanted}, including private ones. */
    public Map<ObjectHandle, EdgeObject> matching(Attributes wanted) {
        Map<ObjectHandle, EdgeObject> found = new HashMap<>();
        for (ObjectHandle candidate : index.candidates(wanted)) {
            object(candidate)
                    .filter(object -> ObjectRules.isFoundBy(object.attributes(), wanted))
                    .ifPresent(object -> found.put(candidate, object));
        }
        return found;
    }

    /** Whether a search for {@code wanted} would show a change that a crash can still undo. */
    public boolean isInDoubt(Attributes wanted, Call call) {
        return changes.inDoubt(call).stream()
                .anyMatch(object -> ObjectRules.isFoundBy(opened(object).attributes(), wanted));
    }

    private EdgeObject opened(StoredObject stored) {
        byte[] encoded = stored.isPrivate()
                ? sealer.open(stored.attributes(), SealContext.of(token.slot(), stored.uid(), false))
                        .orElseThrow(() -> new IllegalStateException("a session object fails authentication"))
                : stored.attributes().toByteArray();
        Attributes attributes = AttributesCodec.decode(encoded);
        return new EdgeObject(token.slot(), stored.uid(), attributes, stored.material(), sealer);
    }

    /** The stored form of an object with new attributes. Its privacy and key material do not change. */
    public StoredObject sealed(ObjectHandle object, Attributes attributes) {
        StoredObject stored = state.object(object).orElseThrow(SessionMovedException::new);
        byte[] encoded = AttributesCodec.encode(attributes);
        Octets kept = stored.isPrivate()
                ? sealer.seal(encoded, SealContext.of(token.slot(), stored.uid(), false))
                : Octets.wrap(encoded);
        return new StoredObject(object, stored.uid(), stored.isPrivate(), kept, stored.material());
    }

    @Override
    public void changed(SessionState next, List<StoredObject> touched) {
        if (!isOwner && !next.objects().isEmpty()) {
            host.ownsObjects(this);
            isOwner = true;
        }
        index.change(touched, () -> state = next);
        for (StoredObject object : touched) {
            EdgeObject stale = objects.remove(object.handle());
            if (stale != null) {
                stale.close();
            }
            object.deviceEntry()
                    .filter(_ -> next.object(object.handle()).isEmpty())
                    .ifPresent(key -> host.destroyed(token, key));
        }
    }

    @Override
    public void needsActor() {
        host.restart(this);
    }

    @Override
    public void stopped() {
        open = false;
        changes.failWaiters();
        endOperations();
        objects.values().forEach(EdgeObject::close);
        objects.clear();
        host.stopped(this);
        over.complete(this);
    }

    /** Stops the copy of a session that has ended. Its memory is free for other sessions at once. */
    void discard() {
        changes.discard();
        endOperations();
    }

    private void endOperations() {
        operations.keySet().forEach(number -> endOperation(number).ifPresent(ActiveOperation::close));
    }

    /**
     * Registers a multi-part operation, replacing any with the same number. Refused if there are too many, or the
     * application has no memory left.
     */
    public Outcome<Outcome.Unit> begin(long number, ActiveOperation operation) {
        if (!hasPlaceFor(number)) {
            operation.close();
            return Outcome.refused(Fault.OPERATION_ACTIVE);
        }
        ActiveOperation earlier = operations.put(number, operation);
        if (earlier != null) {
            earlier.close();
        }
        if (!open) {
            // The copy has stopped meanwhile, and nobody else would give the operation's memory back.
            endOperations();
        }
        return operation.reserve(0);
    }

    /** Refuses as {@link #begin} would now, and changes nothing. */
    public Outcome<Outcome.Unit> mayBegin(long number, OperationSpec use, EdgeObject key) {
        if (!hasPlaceFor(number)) {
            return Outcome.refused(Fault.OPERATION_ACTIVE);
        }
        try (FootprintCharge room = token().newCharge(application())) {
            long bytes = ActiveOperation.baseBytes(use) + key.footprint().heapBytes();
            return room.tryResize(Footprint.ofHeap(bytes)) ? Outcome.OK : Outcome.refused(Fault.DEVICE_MEMORY);
        }
    }

    private boolean hasPlaceFor(long number) {
        return operations.size() < MAX_OPERATIONS || operations.containsKey(number);
    }

    public Optional<ActiveOperation> operation(long number) {
        return Optional.ofNullable(operations.get(number));
    }

    /** Replaces {@code before} with {@code next}. Returns false if the operation has ended. */
    public boolean replaceOperation(long number, ActiveOperation before, ActiveOperation next) {
        return operations.replace(number, before, next);
    }

    public Optional<ActiveOperation> endOperation(long number) {
        return Optional.ofNullable(operations.remove(number));
    }
}
