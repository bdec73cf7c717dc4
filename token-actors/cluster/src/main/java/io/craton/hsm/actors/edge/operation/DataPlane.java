package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.core.Slice;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.OperationSpec;
import io.craton.hsm.core.id.SessionHandle;
import io.craton.hsm.core.id.SlotId;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.mechanism.MechanismParameters;
import io.craton.hsm.core.mechanism.Operation;
import io.craton.hsm.core.mechanism.Pace;
import io.craton.hsm.core.object.rules.ObjectRules;
import io.craton.hsm.crypto.CryptoModule;
import io.craton.hsm.crypto.custody.KeyCustodian;
import io.craton.hsm.crypto.custody.OpenKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs cryptography for this node's sessions on the caller's thread, with a permit from the crypto dispatcher. A result
 * is returned only if its key may still be used after the computation; otherwise the key is requested again.
 * Thread-safe.
 */
public final class DataPlane {
    /** The maximum length of one request for random bytes. */
    public static final int MAX_RANDOM = 64 * 1024;

    private final SessionRegistry registry;
    private final ObjectResolver access;
    private final CryptoModule crypto;
    private final Custodians custodians;
    private final CryptoDispatcher dispatcher;
    private final OperationMeter meter;
    private final KeyLoans loans;
    private final EncryptionBudget budget;
    private final UsageBudget limits;
    private final UseApprovals approvals;

    public DataPlane(
            SessionRegistry registry,
            ObjectResolver access,
            CryptoModule crypto,
            Custodians custodians,
            CryptoDispatcher dispatcher,
            OperationMeter meter,
            KeyLoans loans,
            EncryptionBudget budget,
            UsageBudget limits,
            UseApprovals approvals) {
        this.registry = registry;
        this.access = access;
        this.crypto = crypto;
        this.custodians = custodians;
        this.dispatcher = dispatcher;
        this.meter = meter;
        this.loans = loans;
        this.budget = budget;
        this.limits = limits;
        this.approvals = approvals;
    }

    /** Work with a key and the caller's parameters, or with the index that this node has taken for a stateful key. */
    public interface Computation<T> {
        Outcome<T> apply(OpenKey key, MechanismParameters parameters);
    }

    /** The caller's last check. It runs after those of the key, without a permit, and before the use is counted. */
    public interface Check {
        Check NONE = _ -> Outcome.OK;

        Outcome<?> apply(EdgeObject key);
    }

    /** One use of a key by one call. */
    record Use(Call call, SessionHandle session, Operation operation, OperationSpec spec, UsageBudget.Charge charge) {
        SlotId slot() {
            return session.slot();
        }
    }

    /**
     * Applies {@code work} to the key if the session may use it this way, and {@code check} does not forbid it. A key with
     * CKA_ALWAYS_AUTHENTICATE is refused with USER_NOT_LOGGED_IN.
     *
     * @param bytes of data that the work protects, which a usage limit may count
     */
    public <T> Outcome<T> checked(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            long bytes,
            Check check,
            Computation<T> work) {
        return metered(use(call, session, operation, use, bytes), Optional.empty(), List.of(), check, work);
    }

    /** The same for an operation that accepts a context-specific login, which is bound to the whole {@code input}. */
    public <T> Outcome<T> withKey(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            Slice input,
            Computation<T> work) {
        return metered(
                use(call, session, operation, use, input.length()),
                Optional.of(input),
                List.of(input),
                Check.NONE,
                work);
    }

    /** The same with all {@code data} that the work takes, by which a repeated use on approval is recognised. */
    public <T> Outcome<T> withData(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            long bytes,
            List<Slice> data,
            Computation<T> work) {
        return metered(use(call, session, operation, use, bytes), Optional.empty(), data, Check.NONE, work);
    }

    Use use(Call call, SessionHandle session, Operation operation, OperationSpec spec, long bytes) {
        return new Use(
                call, session, operation, spec, limits.charge(call, session.slot(), spec.key(), operation, bytes));
    }

    private <T> Outcome<T> metered(Use use, Optional<Slice> input, List<Slice> data, Check check, Computation<T> work) {
        long from = System.nanoTime();
        int inputBytes = input.isPresent() ? input.get().length() : 0;
        UseApprovals.Claim claim = approvals.claim(use, data);
        Outcome<T> result = claim.release(withGrant(use, inputBytes, key -> {
            Outcome<Outcome.Unit> admitted = claim.admit(key, input);
            return admitted.isDone()
                    ? compute(use, key.object(), input, check, claim.watching(work))
                    : admitted.asRefusal();
        }));
        meter.record(use.spec().mechanism(), use.operation(), result.isDone(), System.nanoTime() - from);
        return result;
    }

    private <T> Outcome<T> compute(
            Use use, EdgeObject object, Optional<Slice> input, Check check, Computation<T> work) {
        OperationSpec spec = use.spec();
        if (input.isPresent() && (use.operation() == Operation.SIGN || use.operation() == Operation.SIGN_RECOVER)) {
            Outcome<Outcome.Unit> allowed = access.policies().maySign(use.call(), use.slot(), spec, input.get());
            if (!allowed.isDone()) {
                return allowed.asRefusal();
            }
        }
        if (spec.parameters() instanceof MechanismParameters.Subkey subkey) {
            return check.apply(object).flatMap(_ -> withSubkey(use, object, subkey, work));
        }
        Function<OpenKey, Outcome<T>> inPlace = key -> check.apply(object)
                .flatMap(_ -> counted(use, object, key, object.pace(spec.mechanism(), use.operation()), work));
        return object.needsPinPerUse() && input.isPresent()
                ? loans.once(use.call(), use.session(), use.operation(), spec, object, input.get(), inPlace)
                : key(use.slot(), object).flatMap(inPlace);
    }

    private <T> Outcome<T> withSubkey(
            Use use, EdgeObject object, MechanismParameters.Subkey subkey, Computation<T> work) {
        Outcome<KeyCustodian> found = custodians.of(use.slot());
        if (!(found instanceof Outcome.Done<KeyCustodian>(KeyCustodian custodian))) {
            return found.asRefusal();
        }
        return run(
                use.call(),
                use.slot(),
                Pace.QUICK,
                due(use, custodian, object),
                () -> object.withSubkey(custodian, use.operation(), subkey, work::apply));
    }

    /** Computes with a permit, and counts the use when nothing else can refuse it. */
    <T> Outcome<T> counted(Use use, EdgeObject object, OpenKey key, Pace pace, Computation<T> work) {
        Outcome<KeyCustodian> found = custodians.of(use.slot());
        if (!(found instanceof Outcome.Done<KeyCustodian>(KeyCustodian custodian))) {
            return found.asRefusal();
        }
        List<UseReservation> counts = due(use, custodian, object);
        UsageBudget.Index index = use.charge().index(key).orElse(null);
        if (index == null) {
            return run(
                    use.call(),
                    use.slot(),
                    pace,
                    counts,
                    () -> work.apply(key, use.spec().parameters()));
        }
        List<UseReservation> withIndex =
                Stream.concat(counts.stream(), Stream.of(index)).toList();
        return run(use.call(), use.slot(), pace, withIndex, () -> work.apply(key, index.leaf()));
    }

    /** The budget for encryptions comes first, because it may turn out to be used up only when it is taken. */
    private List<UseReservation> due(Use use, KeyCustodian custodian, EdgeObject object) {
        List<UseReservation> uses = use.charge().due(object, use.spec());
        UseReservation encryption = budget.due(
                        use.call(),
                        use.slot(),
                        custodian,
                        object,
                        use.operation(),
                        use.spec().mechanism())
                .orElse(null);
        if (encryption == null) {
            return uses;
        }
        return uses.isEmpty()
                ? List.of(encryption)
                : Stream.concat(Stream.of(encryption), uses.stream()).toList();
    }

    /** See {@link UseReservation#compute}. */
    <T> Outcome<T> run(Call call, SlotId slot, Pace pace, List<UseReservation> counts, Supplier<Outcome<T>> work) {
        return counts.isEmpty()
                ? custodians.run(call, slot, pace, work)
                : UseReservation.compute(call, counts, it -> custodians.run(call, slot, pace, it), work);
    }

    Outcome<OpenKey> key(SlotId slot, EdgeObject object) {
        return object.needsPinPerUse()
                ? Outcome.refused(Fault.USER_NOT_LOGGED_IN)
                : custodians.of(slot).flatMap(object::key);
    }

    /**
     * @param inputBytes 0 unless the operation has its whole input
     * @param work must obtain the approval that its key may need
     */
    <T> Outcome<T> withGrant(Use use, int inputBytes, Function<ObjectResolver.Resolved, Outcome<T>> work) {
        return access.withKey(
                use.call(),
                use.session(),
                use.spec().key(),
                new ObjectResolver.ApprovableUse(use.operation(), use.spec(), inputBytes),
                key -> {
                    Outcome<Outcome.Unit> permitted = permits(use, key, inputBytes);
                    return permitted.isDone() ? work.apply(key) : permitted.asRefusal();
                });
    }

    private Outcome<Outcome.Unit> permits(Use use, ObjectResolver.Resolved key, int inputBytes) {
        return custodians
                .of(use.slot())
                .flatMap(custodian -> allowed(custodian, key, use.operation(), use.spec()))
                .flatMap(_ ->
                        access.policies().permits(use.call(), use.slot(), key.object(), use.operation(), use.spec()))
                .flatMap(_ -> access.states()
                        .permits(use.call(), use.slot(), key.object(), use.operation(), use.spec(), inputBytes));
    }

    private static Outcome<Outcome.Unit> allowed(
            KeyCustodian custodian, ObjectResolver.Resolved resolved, Operation operation, OperationSpec use) {
        if (use.mechanism().does(operation) && !custodian.serves(use.mechanism(), operation)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return ObjectRules.usable(resolved.object().attributes(), operation, use.mechanism(), use.parameters());
    }

    public Outcome<byte[]> digest(Call call, SessionHandle session, Mechanism mechanism, Slice data) {
        if (!mechanism.does(Operation.DIGEST)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        long from = System.nanoTime();
        Outcome<byte[]> result = registry.session(call, session)
                .flatMap(_ -> dispatcher.onCallerThread(
                        call, Pace.QUICK, () -> crypto.digest(mechanism, data.array(), data.offset(), data.length())));
        meter.record(mechanism, Operation.DIGEST, result.isDone(), System.nanoTime() - from);
        return result;
    }

    public Outcome<byte[]> random(Call call, SessionHandle session, int length) {
        if (length < 0 || length > MAX_RANDOM) {
            return Outcome.refused(Fault.ARGUMENTS_BAD);
        }
        return registry.session(call, session).map(_ -> {
            byte[] bytes = new byte[length];
            crypto.random(bytes);
            return bytes;
        });
    }
}
