package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.edge.session.ActiveOperation;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.EdgeSession;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.device.DeviceBinding;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.CipherExchange;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.ObjectHandle;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.rules.KeyRule;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.OpenKey;
import io.craton.hsm.crypto.engine.PartialOperation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs operations in several parts. They begin with the checks of {@link DataPlane}, and each result is returned only if
 * their keys may still be used. Thread-safe.
 */
public final class MultiPartOperations {
    /** Maximum number of keys added to one digest. No protocol needs more. */
    static final int MAX_DIGESTED_KEYS = 64;

    private final DataPlane plane;
    private final SessionRegistry registry;
    private final ObjectResolver access;
    private final CryptoModule crypto;
    private final Custodians custodians;
    private final KeyLoans loans;
    private final UsageBudget limits;
    private final UseApprovals approvals;

    public MultiPartOperations(
            DataPlane plane,
            SessionRegistry registry,
            ObjectResolver access,
            CryptoModule crypto,
            Custodians custodians,
            KeyLoans loans,
            UsageBudget limits,
            UseApprovals approvals) {
        this.plane = plane;
        this.registry = registry;
        this.access = access;
        this.crypto = crypto;
        this.custodians = custodians;
        this.loans = loans;
        this.limits = limits;
        this.approvals = approvals;
    }

    public Outcome<Outcome.Unit> begin(
            Call call,
            SessionHandle handle,
            long number,
            Operation operation,
            OperationSpec use,
            CipherExchange exchange) {
        return registry.session(call, handle)
                .flatMap(
                        session -> step(session, number, () -> begin(call, session, number, operation, use, exchange)));
    }

    private Outcome<Outcome.Unit> begin(
            Call call,
            EdgeSession session,
            long number,
            Operation operation,
            OperationSpec spec,
            CipherExchange exchange) {
        if (operation == Operation.DIGEST) {
            return crypto.begin(operation, spec.mechanism(), spec.parameters(), null)
                    .map(parts -> new KeyDigest(parts, spec.mechanism()))
                    .map(parts -> ActiveOperation.of(session, operation, spec, Pace.QUICK, parts, List.of()))
                    .flatMap(begun -> session.begin(number, begun));
        }
        DataPlane.Use use = plane.use(call, session.handle(), operation, spec, 0);
        return plane.withGrant(use, 0, key -> begin(use, session, number, key, exchange));
    }

    private Outcome<Outcome.Unit> begin(
            DataPlane.Use use, EdgeSession session, long number, ObjectResolver.Resolved key, CipherExchange exchange) {
        OperationSpec spec = use.spec();
        EdgeObject object = key.object();
        if (!spec.mechanism().isMultiPart()) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        // A use is not counted for an operation that the session would then refuse.
        Outcome<Outcome.Unit> room = object.limits().isEmpty() ? Outcome.OK : session.mayBegin(number, spec, object);
        UseApprovals.Claim claim = approvals.claimInParts(use);
        // Any other operation returns output before its end, at which the use of a right is committed.
        Outcome<Outcome.Unit> admitted =
                room.flatMap(_ -> key.toApprove().isEmpty() || use.operation() == Operation.SIGN
                        ? claim.admit(key, Optional.empty())
                        : Outcome.refused(KeyRule.KEY_NEEDS_APPROVAL));
        if (!admitted.isDone()) {
            return admitted;
        }
        DataPlane.Computation<PartialOperation> first = (open, parameters) ->
                ExchangedCipher.begin(open, use.operation(), spec.mechanism(), parameters, exchange);
        Function<OpenKey, Outcome<PartialOperation>> begin =
                open -> plane.counted(use, object, open, Pace.QUICK, first);
        Outcome<PartialOperation> begun = object.needsPinPerUse()
                ? loans.begin(use.call(), use.session(), use.operation(), spec, object, begin)
                : plane.key(use.slot(), object).flatMap(begin);
        if (!(begun instanceof Outcome.Done<PartialOperation>(PartialOperation plain))) {
            return begun.asRefusal();
        }
        PartialOperation parts = claim.tracked(plain);
        Pace end = object.pace(spec.mechanism(), use.operation());
        List<ActiveOperation.KeyInUse> keys = List.of(new ActiveOperation.KeyInUse(spec.key(), key));
        return session.begin(number, ActiveOperation.of(session, use.operation(), spec, end, parts, keys));
    }

    /** Processes one part. A refusal ends the operation. */
    public Outcome<byte[]> update(Call call, SessionHandle handle, long number, Slice data) {
        return registry.session(call, handle)
                .flatMap(session -> step(session, number, () -> update(call, session, number, data)));
    }

    private Outcome<byte[]> update(Call call, EdgeSession session, long number, Slice data) {
        Optional<ActiveOperation> operation = session.operation(number);
        if (operation.isEmpty()) {
            return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
        }
        ActiveOperation begun = operation.get();
        SlotId slot = session.handle().slot();
        Supplier<Outcome<byte[]>> update = () -> begun.parts().update(data.array(), data.offset(), data.length());
        Outcome<byte[]> result = begun.reserve(data.length())
                .map(_ -> limits.dueForPart(call, slot, begun, data.length()))
                .flatMap(counts -> plane.run(call, slot, Pace.QUICK, counts, update));
        // A part without output, as in every signature, needs no lease check and so works during an outage.
        boolean silent = result instanceof Outcome.Done<byte[]>(byte[] output) && output.length == 0;
        return silent ? result : released(call, session, begun, result);
    }

    /** A refused or failed step ends the operation, so that a retry cannot feed the same input twice. */
    private static <T> Outcome<T> step(EdgeSession session, long number, Supplier<Outcome<T>> step) {
        boolean goesOn = false;
        try {
            Outcome<T> outcome = step.get();
            goesOn = outcome.isDone();
            return outcome;
        } finally {
            if (!goesOn) {
                session.endOperation(number).ifPresent(ActiveOperation::close);
            }
        }
    }

    /**
     * Adds the value of a secret key to a digest, whose result then depends on that key's lease. A refusal ends the
     * digest.
     */
    public Outcome<Outcome.Unit> digestKey(Call call, SessionHandle handle, long number, ObjectHandle key) {
        return registry.session(call, handle)
                .flatMap(session -> step(session, number, () -> digestKey(call, session, number, key)));
    }

    private Outcome<Outcome.Unit> digestKey(Call call, EdgeSession session, long number, ObjectHandle key) {
        return session.operation(number)
                // Any other operation would reveal the value.
                .filter(begun -> begun.operation() == Operation.DIGEST)
                .map(begun -> access.openKey(call, session, key, begun.purpose())
                        .map(resolved -> new ActiveOperation.KeyInUse(key, resolved))
                        .flatMap(added -> digestKey(call, session, number, begun, added)))
                .orElseGet(() -> Outcome.refused(Fault.OPERATION_NOT_INITIALIZED));
    }

    private Outcome<Outcome.Unit> digestKey(
            Call call, EdgeSession session, long number, ActiveOperation begun, ActiveOperation.KeyInUse key) {
        if (begun.keys().size() == MAX_DIGESTED_KEYS) {
            return Outcome.refused(Fault.DEVICE_MEMORY);
        }
        ActiveOperation next = begun.with(key);
        EdgeObject object = key.resolved().object();
        Outcome<Outcome.Unit> allowed = ObjectRules.digestible(
                        object.attributes(), begun.use().mechanism())
                .flatMap(_ -> checkState(call, session, begun, key))
                .flatMap(_ -> next.reserve(0));
        if (!allowed.isDone()) {
            return allowed;
        }
        if (!session.replaceOperation(number, begun, next)) {
            return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
        }
        Optional<DeviceBinding> device = session.token().device();
        KeyDigest digest = (KeyDigest) next.parts();
        return custodians
                .of(device)
                .flatMap(custodian -> custodians.run(call, device, Pace.QUICK, () -> digest.update(custodian, object)));
    }

    /** Ends an operation with {@code last}, even if that fails. */
    public <T> Outcome<T> end(
            Call call, SessionHandle handle, long number, Function<PartialOperation, Outcome<T>> last) {
        return registry.session(call, handle).flatMap(session -> {
            Optional<ActiveOperation> operation = session.endOperation(number);
            if (operation.isEmpty()) {
                return Outcome.refused(Fault.OPERATION_NOT_INITIALIZED);
            }
            try (ActiveOperation ending = operation.get()) {
                Outcome<T> result =
                        custodians.run(call, session.token().device(), ending.end(), () -> last.apply(ending.parts()));
                PartialOperation parts = ending.parts();
                if ((parts instanceof ApprovedOperation it ? it.parts() : parts) instanceof LentOperation lent) {
                    result = loans.released(call, handle, lent, result);
                }
                result = released(call, session, ending, result);
                return parts instanceof ApprovedOperation it && result.isDone()
                        ? it.released(call, approvals, result)
                        : result;
            }
        });
    }

    /** Returns the result if the keys may still be used. If a key was lost, reports the reason for that instead. */
    private <T> Outcome<T> released(Call call, EdgeSession session, ActiveOperation operation, Outcome<T> result) {
        return checkKeys(call, session, operation).flatMap(_ -> result);
    }

    private Outcome<Outcome.Unit> checkKeys(Call call, EdgeSession session, ActiveOperation operation) {
        Outcome<Outcome.Unit> outcome = Outcome.OK;
        for (ActiveOperation.KeyInUse key : operation.keys()) {
            outcome = outcome.flatMap(_ -> checkKey(call, session, operation, key))
                    .flatMap(_ -> checkState(call, session, operation, key));
        }
        return outcome;
    }

    /**
     * Checks that the operation's key may still be used, renewing an expired lease. If the key exists but was dropped
     * on this node meanwhile, returns OPERATION_NOT_INITIALIZED, and the client library restarts the operation.
     */
    private Outcome<Outcome.Unit> checkKey(
            Call call, EdgeSession session, ActiveOperation operation, ActiveOperation.KeyInUse key) {
        // The grants may have changed since the operation began.
        ObjectResolver.Purpose purpose = key.resolved().toApprove().isEmpty()
                ? operation.purpose()
                : new ObjectResolver.ApprovableUse(operation.operation(), operation.use(), 0);
        return access.openKey(call, session, key.handle(), purpose)
                .flatMap(_ -> key.resolved().isValid() ? Outcome.OK : Outcome.refused(Fault.OPERATION_NOT_INITIALIZED));
    }

    /** The end date of a key can pass during an operation, and the policy of its token can change. */
    private Outcome<Outcome.Unit> checkState(
            Call call, EdgeSession session, ActiveOperation operation, ActiveOperation.KeyInUse key) {
        SlotId slot = session.handle().slot();
        EdgeObject object = key.resolved().object();
        return access.states()
                .permits(call, slot, object, operation.operation(), operation.use())
                .flatMap(_ -> access.policies().permits(call, slot, object, operation.operation(), operation.use()));
    }

    public Outcome<Outcome.Unit> cancel(Call call, SessionHandle handle, long number) {
        return registry.session(call, handle).map(session -> {
            session.endOperation(number).ifPresent(ActiveOperation::close);
            return Outcome.Unit.UNIT;
        });
    }
}
