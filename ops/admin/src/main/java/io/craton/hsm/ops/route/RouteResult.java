package io.craton.hsm.ops.route;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The result of a route's handler. */
public sealed interface RouteResult<R> {
    record Value<R>(R value) implements RouteResult<R> {}

    /** A value with its own HTTP status, for example the reason why a health check failed. */
    record WithStatus<R>(int status, R value) implements RouteResult<R> {}

    record Refused<R>(Problem problem) implements RouteResult<R> {}

    /** The change requires approval and has not been made. */
    record Pending<R>(PendingApproval approval) implements RouteResult<R> {}

    /**
     * The result of an approved change.
     *
     * @param approval the ID of the approval request
     * @param by the approvers
     */
    record Approved<R>(RouteResult<R> answer, String approval, List<OperatorId> by) implements RouteResult<R> {}

    /** Continues with the value of a step that returns a value or a refusal. */
    default <T> RouteResult<T> then(Function<? super R, RouteResult<T>> next) {
        return switch (this) {
            case Value<R>(R value) -> next.apply(value);
            case Refused<R>(Problem problem) -> new Refused<>(problem);
            case WithStatus<R> _, Pending<R> _, Approved<R> _ ->
                throw new IllegalStateException("not the result of a step");
        };
    }

    /** Returns the value of a step that returns a value or a refusal, or throws the {@link Refusal}. */
    default R orThrow() {
        return switch (this) {
            case Value<R>(R value) -> value;
            case Refused<R>(Problem problem) ->
                throw new Refusal(
                        ProblemKind.valueOf(problem.kind()),
                        problem.fault() == null ? null : Fault.valueOf(problem.fault()),
                        problem.detail());
            case WithStatus<R> _, Pending<R> _, Approved<R> _ ->
                throw new IllegalStateException("not the result of a step");
        };
    }

    /** Runs a step that may throw a {@link Refusal}. */
    static <R> RouteResult<R> caught(Supplier<RouteResult<R>> step) {
        try {
            return step.get();
        } catch (Refusal refusal) {
            return new Refused<>(Problem.of(refusal));
        }
    }

    static <R> RouteResult<R> of(R value) {
        return new Value<>(value);
    }

    static <R> RouteResult<R> refused(ProblemKind kind, String detail) {
        return new Refused<>(Problem.of(kind, detail));
    }

    static <T, R> RouteResult<R> of(Outcome<T> outcome, Function<? super T, ? extends R> view) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> new Value<>(view.apply(value));
            case Outcome.Refused<T>(Fault fault) -> new Refused<>(Problem.of(fault));
        };
    }
}
