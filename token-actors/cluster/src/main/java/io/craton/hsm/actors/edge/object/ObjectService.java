package io.craton.hsm.actors.edge.object;

import io.craton.hsm.actors.edge.operation.UsageBudget;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.GrantChecks;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.actors.edge.session.SessionService;
import io.craton.hsm.actors.protocol.TokenMessage;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.AttributeAnswer;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.CallNames.ValueAccess;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.limit.LimitStatus;
import io.craton.hsm.core.mechanism.KeyType;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.AttributeType;
import io.craton.hsm.core.object.AttributeValue;
import io.craton.hsm.core.object.Attributes;
import io.craton.hsm.core.object.ObjectClass;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.core.object.rules.ReadStatus;
import io.craton.hsm.core.secret.Secret;
import io.craton.hsm.core.session.CommittedVersion;
import io.craton.hsm.core.session.PresentedReceipts;
import io.craton.hsm.core.session.Receipt;
import io.craton.hsm.core.session.SessionCommand;
import io.craton.hsm.core.session.SessionLimits;
import io.craton.hsm.core.token.Result;
import io.craton.hsm.core.token.TokenCommand;
import io.craton.hsm.core.usage.KeyUser;
import io.craton.hsm.core.usage.UserAndTime;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.KeyMaterial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads, finds, changes and destroys objects for sessions on this node. Thread-safe. */
public final class ObjectService {
    /** Sessions that one request restores at a time. Each asks the token's leader, even if it does not exist. */
    private static final int MAX_PARALLEL_RESTORES = 64;

    /** An object can cause these since an earlier attempt of the same change has succeeded, whose result then counts. */
    private static final List<Fault> OBJECT_FAULTS =
            List.of(Fault.OBJECT_HANDLE_INVALID, Fault.ACTION_PROHIBITED, Fault.ATTRIBUTE_READ_ONLY);

    private final SessionRegistry registry;
    private final SessionService sessions;
    private final ObjectResolver access;
    private final Custodians custodians;
    private final UsageBudget limits;

    public ObjectService(
            SessionRegistry registry,
            SessionService sessions,
            ObjectResolver access,
            Custodians custodians,
            UsageBudget limits) {
        this.limits = limits;
        this.registry = registry;
        this.sessions = sessions;
        this.access = access;
        this.custodians = custodians;
    }

    /** The attributes that are not key material. They include the value of a data object only if the caller may read it. */
    public Outcome<Attributes> publicAttributes(Call call, SessionHandle session, ObjectHandle handle) {
        return access.open(call, session, handle).flatMap(it -> publicAttributes(call, session, handle, it.object()));
    }

    private Outcome<Attributes> publicAttributes(
            Call call, SessionHandle session, ObjectHandle handle, EdgeObject object) {
        Outcome<Attributes> all = access.states().attributes(call, session.slot(), object);
        if (!isData(object.attributes())) {
            return all;
        }
        Outcome<Attributes> withheld =
                all.map(it -> it.toBuilder().remove(AttributeType.VALUE).build());
        return mayRead(call, session, handle, object, List.of(AttributeType.VALUE))
                .flatMap(may -> may ? all : withheld);
    }

    /** Whether the grants, the state and the constraints allow reading the value. False if it is not among the types. */
    private Outcome<Boolean> mayRead(
            Call call, SessionHandle session, ObjectHandle handle, EdgeObject object, List<AttributeType> types) {
        return types.stream().anyMatch(type -> isContent(object.attributes(), type))
                        && ObjectResolver.mayExport(call, session.slot(), handle, object.attributes())
                        && !ObjectRules.isWithheldData(object.attributes())
                ? access.states().revealsValue(call, session.slot(), object)
                : Outcome.done(false);
    }

    private Outcome<Attributes> facts(Call call, SessionHandle session, ObjectHandle handle) {
        return access.open(call, session, handle)
                .flatMap(resolved -> access.states().attributes(call, session.slot(), resolved.object()));
    }

    public Outcome<List<AttributeAnswer>> attributes(
            Call call, SessionHandle session, ObjectHandle handle, List<AttributeType> types) {
        return access.open(call, session, handle).flatMap(it -> attributes(call, session, handle, it.object(), types));
    }

    private Outcome<List<AttributeAnswer>> attributes(
            Call call, SessionHandle session, ObjectHandle handle, EdgeObject object, List<AttributeType> types) {
        boolean isInDevice = registry.token(session.slot()).device().isPresent();
        Outcome<Attributes> shown = counted(call, session, handle, object, types)
                .map(it -> isInDevice ? unmarked(it) : it)
                .map(it -> object.isDeletionProtected() ? without(it, AttributeType.DESTROYABLE) : it)
                .map(it -> types.contains(AttributeType.COPYABLE) && refusesCopy(call, session, object)
                        ? without(it, AttributeType.COPYABLE)
                        : it);
        Outcome<Boolean> mayRead = mayRead(call, session, handle, object, types);
        if (types.stream().anyMatch(type -> isContent(object.attributes(), type))) {
            call.names().noteValueAccess(valueAccess(call, session, handle, object.attributes()));
        }
        return stateAnswer(call, session, object, types)
                .flatMap(state -> mayRead.flatMap(
                        may -> shown.flatMap(it -> answers(call, session.slot(), object, it, types, may, state))));
    }

    private static Attributes without(Attributes object, AttributeType flag) {
        return object.toBuilder().put(flag, false).build();
    }

    /** OpenSSL's provider copies every key that claims to be copyable, and a refusal fails a TLS handshake. */
    private boolean refusesCopy(Call call, SessionHandle session, EdgeObject object) {
        return object.needsApproval()
                || registry.session(call, session)
                        .flatMap(here -> access.grants().checkCopy(call, here, object))
                        .flatMap(_ -> ObjectRules.copied(object.attributes(), Attributes.NONE))
                        .isRefused(Fault.ACTION_PROHIBITED);
    }

    private static ValueAccess valueAccess(Call call, SessionHandle session, ObjectHandle handle, Attributes object) {
        if (!ObjectResolver.mayExport(call, session.slot(), handle, object)) {
            return ValueAccess.NOT_GRANTED;
        }
        return isData(object) && !handle.isSessionObject() ? ValueAccess.STORED_SECRET : ValueAccess.OTHER;
    }

    /** To callers, the mark of approved mode promises approved services, which a token in a device never reports. */
    private static Attributes unmarked(Attributes object) {
        return object.toBuilder().remove(AttributeType.VENDOR_FIPS_APPROVED).build();
    }

    /** The value of CKA_VENDOR_KEY_STATE, if it is wanted. It depends on the time, so it is computed for each request. */
    private Outcome<AttributeAnswer> stateAnswer(
            Call call, SessionHandle session, EdgeObject object, List<AttributeType> types) {
        if (!types.contains(AttributeType.VENDOR_KEY_STATE)
                || object.attributes().objectClass().filter(ObjectClass::isKey).isEmpty()) {
            return Outcome.done(new AttributeAnswer.Absent());
        }
        return access.states()
                .state(call, session.slot(), object)
                .map(state -> new AttributeAnswer.Value(AttributeValue.of(state.id())));
    }

    /** The object's attributes, with its current counters if they are wanted. These are never cached. */
    private Outcome<Attributes> counted(
            Call call, SessionHandle session, ObjectHandle handle, EdgeObject object, List<AttributeType> types) {
        if (object.limits().isEmpty() || types.stream().noneMatch(LimitStatus::determines)) {
            return Outcome.done(object.attributes());
        }
        return limits.status(call, session.slot(), handle).map(status -> status.addedTo(object.attributes()));
    }

    /** @param mayExport whether the grants allow reading key material and the value of a data object */
    private Outcome<List<AttributeAnswer>> answers(
            Call call,
            SlotId slot,
            EdgeObject object,
            Attributes shown,
            List<AttributeType> types,
            boolean mayExport,
            AttributeAnswer state) {
        List<AttributeAnswer> answers = new ArrayList<>(types.size());
        for (AttributeType type : types) {
            if (type == AttributeType.VENDOR_KEY_STATE) {
                answers.add(state);
                continue;
            }
            Outcome<AttributeAnswer> next = mayExport || !isContent(object.attributes(), type)
                    ? answer(call, slot, object, shown, type)
                    : Outcome.done(new AttributeAnswer.Sensitive());
            switch (next) {
                case Outcome.Done<AttributeAnswer>(AttributeAnswer answer) -> answers.add(answer);
                case Outcome.Refused<AttributeAnswer> refused -> {
                    answers.forEach(ObjectService::close);
                    return refused.asRefusal();
                }
            }
        }
        return Outcome.done(List.copyOf(answers));
    }

    private static boolean isContent(Attributes object, AttributeType type) {
        return ObjectRules.reading(object, type) == ReadStatus.MATERIAL
                || (type == AttributeType.VALUE && isData(object));
    }

    private static boolean isData(Attributes object) {
        return object.objectClass().equals(Optional.of(ObjectClass.DATA));
    }

    private static void close(AttributeAnswer unsent) {
        if (unsent instanceof AttributeAnswer.Material(Secret value)) {
            value.close();
        }
    }

    private Outcome<AttributeAnswer> answer(
            Call call, SlotId slot, EdgeObject object, Attributes shown, AttributeType type) {
        return switch (ObjectRules.reading(shown, type)) {
            case VALUE ->
                Outcome.done(ObjectRules.value(shown, type)
                        .<AttributeAnswer>map(AttributeAnswer.Value::new)
                        .orElseGet(AttributeAnswer.Absent::new));
            case MATERIAL -> material(call, slot, object, type);
            case SENSITIVE -> Outcome.done(new AttributeAnswer.Sensitive());
            case ABSENT -> Outcome.done(new AttributeAnswer.Absent());
        };
    }

    private Outcome<AttributeAnswer> material(Call call, SlotId slot, EdgeObject object, AttributeType type) {
        if (access.modeRefusal(object).isPresent()) {
            return Outcome.done(new AttributeAnswer.Sensitive());
        }
        return custodians
                .of(slot)
                .flatMap(custodian -> object.deviceEntry().isEmpty()
                        ? material(custodian, object, type)
                        : custodians.run(call, slot, Pace.QUICK, () -> material(custodian, object, type)));
    }

    /** Only ATTRIBUTE_TYPE_INVALID means that the key lacks the attribute. Other faults are passed on. */
    private static Outcome<AttributeAnswer> material(KeyCustodian custodian, EdgeObject object, AttributeType type) {
        KeyType keyType = object.attributes().keyType().orElseThrow();
        Optional<KeyMaterial> material = object.material();
        if (material.isEmpty()) {
            return Outcome.done(new AttributeAnswer.Absent());
        }
        try (KeyMaterial whole = material.get()) {
            Outcome<Secret> read = type == AttributeType.VENDOR_HMAC_KEY
                    ? custodian.readHmacKey(object.attributes(), whole)
                    : custodian.read(keyType, whole, type);
            return switch (read) {
                case Outcome.Done<Secret>(Secret part) -> Outcome.done(new AttributeAnswer.Material(part));
                case Outcome.Refused<Secret> _ ->
                    read.isRefused(Fault.ATTRIBUTE_TYPE_INVALID)
                            ? Outcome.done(new AttributeAnswer.Absent())
                            : read.asRefusal();
            };
        }
    }

    /**
     * A missing session object is still passed to the state machine, because an earlier attempt of this request may have
     * destroyed it.
     */
    public Outcome<Outcome.Unit> destroy(Call call, SessionHandle session, ObjectHandle handle) {
        if (ObjectResolver.needsGrant(handle)) {
            return withGranted(call, session, handle, object -> destroyGranted(call, session, handle, object));
        }
        Outcome<Outcome.Unit> allowed = access.open(call, session, handle)
                .flatMap(resolved -> ObjectRules.destroyable(resolved.object().attributes()));
        boolean perhapsDestroyed =
                handle.isSessionObject() && handle.isWellFormed() && allowed.isRefused(Fault.OBJECT_HANDLE_INVALID);
        if (!allowed.isDone() && !perhapsDestroyed) {
            return allowed;
        }
        if (allowed.isDone()
                && handle.isSessionObject()
                && !handle.owner(session).equals(session)) {
            EdgeSession owner = registry.residencies().session(handle.owner(session));
            if (owner != null) {
                owner.markChangedByOthers();
            }
        }
        return inOwner(call, session, handle, new SessionCommand.DestroyObject(sessions.request(call), handle));
    }

    private TokenCommand destruction(Call call, SessionHandle session, ObjectHandle handle) {
        return new TokenCommand.DestroyObject(
                sessions.cause(call),
                session,
                handle,
                new UserAndTime(
                        KeyUser.of(call.names().caller()), access.states().nowMillis()));
    }

    private Outcome<Outcome.Unit> destroyGranted(
            Call call, SessionHandle session, ObjectHandle handle, Attributes object) {
        return GrantChecks.require(call, session.slot(), Right.DESTROY, object, Denial.DESTROY_NOT_GRANTED)
                .flatMap(_ -> ObjectRules.destroyable(object))
                .flatMap(_ -> tokenChange(call, session, destruction(call, session, handle)));
    }

    public Outcome<Outcome.Unit> change(Call call, SessionHandle session, ObjectHandle handle, Attributes changes) {
        if (handle.isBuiltIn()) {
            return access.open(call, session, handle)
                    .flatMap(resolved -> ObjectRules.changed(resolved.object().attributes(), changes))
                    .map(_ -> Outcome.Unit.UNIT);
        }
        if (ObjectResolver.needsGrant(handle)) {
            return withGranted(call, session, handle, before -> changeGranted(call, session, handle, before, changes));
        }
        Outcome<Attributes> changed = access.open(call, session, handle)
                .flatMap(resolved -> changed(call, session, resolved.object(), changes));
        if (!(changed instanceof Outcome.Done<Attributes>(Attributes next))) {
            return handle.isWellFormed() && OBJECT_FAULTS.stream().anyMatch(changed::isRefused)
                    ? inOwner(call, session, handle, new SessionCommand.FindResult(sessions.request(call)))
                            .flatMap(_ -> call.retry().isSet() ? Outcome.OK : changed.asRefusal())
                    : changed.asRefusal();
        }
        return registry.owner(call, session, handle)
                .map(owner -> new SessionCommand.ChangeObject(sessions.request(call), owner.sealed(handle, next)))
                .flatMap(command -> inOwner(call, session, handle, command));
    }

    private Outcome<Outcome.Unit> changeGranted(
            Call call, SessionHandle session, ObjectHandle handle, Attributes before, Attributes changes) {
        Outcome<Attributes> changed = changed(call, session, before, changes);
        if (!(changed instanceof Outcome.Done<Attributes>(Attributes after))) {
            return unlessRepeated(call, session, changed);
        }
        Outcome<?> granted =
                registry.session(call, session).flatMap(here -> access.grants().checkChange(call, here, before, after));
        return granted.isDone()
                ? changeOnToken(call, session, handle, changes)
                : unlessRepeated(call, session, granted);
    }

    /**
     * Changes a token object under the caller's grants. The change of a missing object is not passed to the
     * leader, because a concurrent login or creation could make the object appear there unchecked. The leader is only
     * asked whether an earlier attempt of the request has succeeded.
     */
    private Outcome<Outcome.Unit> withGranted(
            Call call, SessionHandle session, ObjectHandle handle, Function<Attributes, Outcome<Outcome.Unit>> change) {
        Outcome<Attributes> object = facts(call, session, handle);
        if (object.isRefused(Fault.OBJECT_HANDLE_INVALID) && Denial.of(object).isEmpty()) {
            return unlessRepeated(call, session, object);
        }
        return object.flatMap(change);
    }

    /** An earlier attempt of the request may be the cause of a refusal, such as by making the object read-only. */
    private Outcome<Outcome.Unit> unlessRepeated(Call call, SessionHandle session, Outcome<?> refused) {
        return OBJECT_FAULTS.stream().anyMatch(refused::isRefused)
                ? tokenChange(call, session, new TokenCommand.FindResult(sessions.cause(call)))
                        .flatMap(_ -> call.retry().isSet() ? Outcome.OK : refused.asRefusal())
                : refused.asRefusal();
    }

    /** The token's leader checks the key rules. */
    private Outcome<Outcome.Unit> changeOnToken(
            Call call, SessionHandle session, ObjectHandle handle, Attributes changes) {
        return sessions.change(
                call,
                session.slot(),
                replyTo -> new TokenMessage.ChangeAttributes(sessions.cause(call), session, handle, changes, replyTo));
    }

    private Outcome<Attributes> changed(Call call, SessionHandle session, EdgeObject object, Attributes changes) {
        return changed(call, session, object.attributes(), changes)
                .flatMap(after -> access.states().checkChange(call, session.slot(), object, after));
    }

    private Outcome<Attributes> changed(Call call, SessionHandle session, Attributes before, Attributes changes) {
        return ObjectRules.changed(before, changes)
                .flatMap(after ->
                        sessions.checkChange(call, session, before, after).map(_ -> after));
    }

    private Outcome<Outcome.Unit> tokenChange(Call call, SessionHandle session, TokenCommand command) {
        return sessions.ask(call, session.slot(), command).map(_ -> Outcome.Unit.UNIT);
    }

    /**
     * Destroys the private objects in all sessions of an application that has logged out. The logout is answered only
     * afterwards: if this node fails first, the request is retried on another node, so the objects cannot reappear at
     * the next login. That includes objects that exist only in receipts.
     */
    public Outcome<Outcome.Unit> loggedOut(Call call, SlotId slot) {
        return registry.all(call, slot).flatMap(all -> {
            for (EdgeSession session : all) {
                Outcome<Result> destroyed =
                        registry.execute(call, session.handle(), new SessionCommand.DestroyPrivateObjects());
                // A session that has ended meanwhile has no objects left.
                if (!destroyed.isDone() && !destroyed.isRefused(Fault.SESSION_HANDLE_INVALID)) {
                    return destroyed.asRefusal();
                }
            }
            return Outcome.OK;
        });
    }

    /** Restores the receipts of each session in the order of their versions, and the sessions in parallel. */
    public Outcome<PresentedReceipts> restore(Call call, List<Receipt> receipts) {
        if (receipts.size() > SessionLimits.MAX_PRESENTED_RECEIPTS) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        Map<SessionHandle, List<Receipt>> bySession = receipts.stream()
                .sorted(Comparator.comparingLong(Receipt::version))
                .collect(Collectors.groupingBy(Receipt::session, TreeMap::new, Collectors.toList()));
        List<CompletableFuture<Outcome<PresentedReceipts>>> answers = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(
                MAX_PARALLEL_RESTORES, Thread.ofVirtual().factory())) {
            bySession.forEach((session, own) ->
                    answers.add(CompletableFuture.supplyAsync(() -> restore(call, session, own), threads)));
        }
        List<CommittedVersion> committed = new ArrayList<>();
        int restored = 0;
        for (CompletableFuture<Outcome<PresentedReceipts>> answer : answers) {
            if (!(answer.join() instanceof Outcome.Done<PresentedReceipts>(PresentedReceipts part))) {
                return answer.join();
            }
            committed.addAll(part.committed());
            restored += part.restored();
        }
        return Outcome.done(new PresentedReceipts(List.copyOf(committed), restored));
    }

    private Outcome<PresentedReceipts> restore(Call call, SessionHandle session, List<Receipt> receipts) {
        EdgeSession copy = registry.residencies().session(session);
        if (copy != null && copy.application().equals(call.application())) {
            // Even a stale copy knows that these are committed, so a node without a majority can accept them.
            CommittedVersion committed = copy.changes().committedVersion();
            if (receipts.getLast().version() <= committed.version()) {
                return Outcome.done(new PresentedReceipts(List.of(committed), 0));
            }
        }
        Outcome<PresentedReceipts> answer =
                registry.change(call, session, here -> here.changes().restore(receipts));
        return answer.isRefused(Fault.SESSION_HANDLE_INVALID)
                ? Outcome.done(new PresentedReceipts(List.of(CommittedVersion.ofEnded(session)), 0))
                : answer;
    }

    private Outcome<Outcome.Unit> inOwner(
            Call call, SessionHandle session, ObjectHandle handle, SessionCommand command) {
        Outcome<Result> result = registry.execute(call, handle.owner(session), command);
        // An application cannot see the objects of another application's session.
        return result.replaceFault(Fault.SESSION_HANDLE_INVALID, Fault.OBJECT_HANDLE_INVALID)
                .map(_ -> Outcome.Unit.UNIT);
    }
}
