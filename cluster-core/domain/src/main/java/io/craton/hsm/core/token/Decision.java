package io.craton.hsm.core.token;

import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Reason;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of a command: a refusal, an earlier result, or the events to apply. */
public sealed interface Decision<E> {
    record Refused<E>(Fault fault, Optional<Reason> reason) implements Decision<E> {
        public <T> Outcome<T> outcome() {
            return new Outcome.Refused<>(fault, reason);
        }
    }

    /**
     * The request was executed before.
     *
     * @param isCertain whether it is known to have the same content as before
     */
    record Repeated<E>(Result result, boolean isCertain) implements Decision<E> {}

    /** The list of events is empty if nothing changes. */
    record Accepted<E>(List<E> events, Result result) implements Decision<E> {}

    static <E> Decision<E> refused(Fault fault) {
        return new Refused<>(fault, Optional.empty());
    }

    static <E> Decision<E> refused(Reason.WithFault reason) {
        return new Refused<>(reason.fault(), Optional.of(reason));
    }

    static <E> Decision<E> refused(Outcome.Refused<?> refused) {
        return new Refused<>(refused.fault(), refused.reason());
    }

    static <E> Decision<E> accepted(E event, Result result) {
        return new Accepted<>(List.of(event), result);
    }

    static <E> Decision<E> unchanged() {
        return new Accepted<>(List.of(), Result.NOTHING);
    }

    /** This decision with further events, if it is accepted and changes something. */
    default Decision<E> followedBy(Stream<E> more) {
        return this instanceof Accepted<E>(List<E> events, Result result) && !events.isEmpty()
                ? new Accepted<>(Stream.concat(events.stream(), more).toList(), result)
                : this;
    }
}
