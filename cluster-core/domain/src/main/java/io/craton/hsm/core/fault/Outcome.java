package io.craton.hsm.core.fault;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The result of a request: a value, or a fault with its reason. A method passes on a refusal like this:
 *
 * <pre>{@code
 * Outcome<Key> found = find(name);
 * if (!(found instanceof Outcome.Done<Key>(Key key))) {
 *     return found.asRefusal();
 * }
 * }</pre>
 */
public sealed interface Outcome<T> {
    record Done<T>(T value) implements Outcome<T> {}

    /** Refusals with the same fault can differ in their reason, so test them with {@link #isRefused(Fault)}. */
    record Refused<T>(Fault fault, Optional<Reason> reason) implements Outcome<T> {}

    /** The value of a request that returns nothing. */
    enum Unit {
        UNIT
    }

    Outcome<Unit> OK = new Done<>(Unit.UNIT);

    static <T> Outcome<T> done(T value) {
        return new Done<>(value);
    }

    static <T> Outcome<T> refused(Fault fault) {
        return new Refused<>(fault, Optional.empty());
    }

    static <T> Outcome<T> refused(Fault fault, Reason reason) {
        return new Refused<>(fault, Optional.of(reason));
    }

    static <T> Outcome<T> refused(Reason.WithFault reason) {
        return refused(reason.fault(), reason);
    }

    /** Refuses if a check has found a violated rule. */
    static Outcome<Unit> enforce(Optional<? extends Reason.WithFault> violated) {
        return violated.isEmpty() ? OK : refused(violated.get());
    }

    default <R> Outcome<R> map(Function<? super T, ? extends R> next) {
        return this instanceof Done<T>(T value) ? new Done<>(next.apply(value)) : asRefusal();
    }

    default <R> Outcome<R> flatMap(Function<? super T, Outcome<R>> next) {
        return this instanceof Done<T>(T value) ? next.apply(value) : asRefusal();
    }

    /** Gives a refusal another fault, and keeps its reason. */
    default Outcome<T> mapFault(UnaryOperator<Fault> rename) {
        return this instanceof Refused<T> it ? new Refused<>(rename.apply(it.fault()), it.reason()) : this;
    }

    /** The same for one fault. */
    default Outcome<T> replaceFault(Fault from, Fault to) {
        return isRefused(from) ? new Refused<>(to, reason()) : this;
    }

    /**
     * This refusal as the outcome of a request with another type of result.
     *
     * @throws IllegalStateException if it is no refusal
     */
    @SuppressWarnings("unchecked") // A refusal has no value.
    default <R> Outcome<R> asRefusal() {
        if (isDone()) {
            throw new IllegalStateException("not a refusal");
        }
        return (Outcome<R>) this;
    }

    default boolean isDone() {
        return this instanceof Done<T>;
    }

    /** Whatever the reason. */
    default boolean isRefused(Fault wanted) {
        return this instanceof Refused<T> it && it.fault() == wanted;
    }

    default boolean isRefused(Reason wanted) {
        return reason().filter(wanted::equals).isPresent();
    }

    /** Empty for a value, and for a fault that says it all. */
    default Optional<Reason> reason() {
        return Optional.empty();
    }

    /** The reason, if it is of this kind. */
    default <R extends Reason> Optional<R> reason(Class<R> kind) {
        return reason().filter(kind::isInstance).map(kind::cast);
    }
}
