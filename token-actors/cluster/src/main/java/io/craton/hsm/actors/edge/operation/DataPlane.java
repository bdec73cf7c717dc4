package io.craton.hsm.actors.edge.operation;

import io.craton.hsm.actors.crypto.CryptoDispatcher;
import io.craton.hsm.actors.edge.session.Custodians;
import io.craton.hsm.actors.edge.session.EdgeObject;
import io.craton.hsm.actors.edge.session.ObjectResolver;
import io.craton.hsm.actors.edge.session.SessionRegistry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Input;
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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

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

    public DataPlane(
            SessionRegistry registry,
            ObjectResolver access,
            CryptoModule crypto,
            Custodians custodians,
            CryptoDispatcher dispatcher,
            OperationMeter meter,
            KeyLoans loans,
            EncryptionBudget budget,
            UsageBudget limits) {
        this.registry = registry;
        this.access = access;
        this.crypto = crypto;
        this.custodians = custodians;
        this.dispatcher = dispatcher;
        this.meter = meter;
        this.loans = loans;
        this.budget = budget;
        this.limits = limits;
    }

    /** Work with a key and the caller's parameters, or with the index that this node has taken for a stateful key. */
    public interface Computation<T> {
        Outcome<T> apply(OpenKey key, MechanismParameters parameters);
    }

    /**
     * Applies {@code work} to the key if the session may use it this way. A key with CKA_ALWAYS_AUTHENTICATE is refused
     * with USER_NOT_LOGGED_IN.
     */
    public <T> Outcome<T> withKey(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            Function<OpenKey, Outcome<T>> work) {
        return withKey(call, session, operation, use, (key, _) -> work.apply(key));
    }

    /** The same for work that can also be done with a {@link MechanismParameters.Subkey}. */
    public <T> Outcome<T> withKey(
            Call call, SessionHandle session, Operation operation, OperationSpec use, Computation<T> work) {
        return withKey(call, session, operation, use, Optional.empty(), 0, work);
    }

    /** The same for work that protects {@code bytes} of data, which a usage limit may count. */
    public <T> Outcome<T> protecting(
            Call call, SessionHandle session, Operation operation, OperationSpec use, long bytes, Computation<T> work) {
        return withKey(call, session, operation, use, Optional.empty(), bytes, work);
    }

    /** The same for an operation that accepts a context-specific login, which is bound to the whole {@code input}. */
    public <T> Outcome<T> withKey(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            Input input,
            Computation<T> work) {
        return withKey(call, session, operation, use, Optional.of(input), input.length(), work);
    }

    private <T> Outcome<T> withKey(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            Optional<Input> input,
            long bytes,
            Computation<T> work) {
        UsageBudget.Charge charge = limits.charge(call, session.slot(), use.key(), operation, bytes);
        int inputBytes = input.map(Input::length).orElse(0);

        return metered(
                operation,
                use,
                () -> withGrant(call, session, operation, use, inputBytes, resolved -> {
                    EdgeObject object = resolved.object();
                    if (input.isPresent()
                            && (operation == Operation.SIGN || operation == Operation.SIGN_RECOVER)
                            && access.policies().maySign(call, session.slot(), use, input.get())
                                    instanceof Outcome.Refused<Outcome.Unit> refused) {
                        return refused.asRefusal();
                    }
                    if (use.parameters() instanceof MechanismParameters.Subkey subkey) {
                        return charge.pay(object, use)
                                .flatMap(_ -> custodians.of(session.slot()))
                                .flatMap(custodian -> custodians.run(
                                        call,
                                        session.slot(),
                                        Pace.QUICK,
                                        () -> object.withSubkey(custodian, operation, subkey, work::apply)));
                    }
                    Function<OpenKey, Outcome<T>> inPlace = counted(
                            call,
                            session.slot(),
                            charge,
                            object,
                            use.mechanism().pace(operation),
                            use,
                            work);
                    return object.needsPinPerUse() && input.isPresent()
                            ? loans.once(call, session, operation, use, object, input.get(), inPlace)
                            : key(session.slot(), object).flatMap(inPlace);
                }));
    }

    /** Counts the use against the key's limits when nothing else can refuse it, and then computes with a permit. */
    <T> Function<OpenKey, Outcome<T>> counted(
            Call call,
            SlotId slot,
            UsageBudget.Charge charge,
            EdgeObject object,
            Pace pace,
            OperationSpec use,
            Computation<T> work) {
        return key -> charge.pay(object, use)
                .flatMap(_ -> charge.parameters(use, key))
                .flatMap(parameters -> custodians.run(call, slot, pace, () -> work.apply(key, parameters)));
    }

    Outcome<OpenKey> key(SlotId slot, EdgeObject object) {
        return object.needsPinPerUse()
                ? Outcome.refused(Fault.USER_NOT_LOGGED_IN)
                : custodians.of(slot).flatMap(object::key);
    }

    private <T> Outcome<T> metered(Operation operation, OperationSpec use, Supplier<Outcome<T>> work) {
        long from = System.nanoTime();
        Outcome<T> result = work.get();
        meter.record(use.mechanism(), operation, result.isDone(), System.nanoTime() - from);
        return result;
    }

    /** @param inputBytes 0 unless the operation has its whole input */
    <T> Outcome<T> withGrant(
            Call call,
            SessionHandle session,
            Operation operation,
            OperationSpec use,
            int inputBytes,
            Function<ObjectResolver.Resolved, Outcome<T>> work) {
        return access.withKey(
                call,
                session,
                use.key(),
                ObjectResolver.Purpose.of(operation, use, inputBytes),
                resolved -> custodians
                        .of(session.slot())
                        .flatMap(custodian -> allowed(custodian, resolved, operation, use)
                                .flatMap(_ -> access.policies()
                                        .permits(call, session.slot(), resolved.object(), operation, use))
                                .flatMap(_ -> access.states()
                                        .permits(call, session.slot(), resolved.object(), operation, use, inputBytes))
                                .flatMap(_ -> budget.spend(
                                        call,
                                        session.slot(),
                                        custodian,
                                        resolved.object(),
                                        operation,
                                        use.mechanism())))
                        .flatMap(_ -> work.apply(resolved)));
    }

    private static Outcome<Outcome.Unit> allowed(
            KeyCustodian custodian, ObjectResolver.Resolved resolved, Operation operation, OperationSpec use) {
        if (use.mechanism().does(operation) && !custodian.serves(use.mechanism(), operation)) {
            return Outcome.refused(Fault.MECHANISM_INVALID);
        }
        return ObjectRules.usable(resolved.object().attributes(), operation, use.mechanism(), use.parameters());
    }

    public Outcome<byte[]> digest(Call call, SessionHandle session, Mechanism mechanism, Input data) {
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
