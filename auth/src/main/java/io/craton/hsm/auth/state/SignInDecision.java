package io.craton.hsm.auth.state;

import java.util.List;

/** The result of a command: a refusal, or the events to apply (none if nothing changes). */
public sealed interface SignInDecision {
    record Refused(Fault fault) implements SignInDecision {}

    record Accepted(List<SignInEvent> events) implements SignInDecision {
        public Accepted {
            events = List.copyOf(events);
        }
    }

    enum Fault {
        /** The name or the source has to wait. */
        LOCKED_OUT,
        /** The session or pending sign-in does not exist or has expired. */
        UNKNOWN,
        /** The token was used before. */
        DUPLICATE,
        /** A limit in {@link SignInLimits} is reached. */
        FULL,
        /** A code of this step or a later one was accepted before. */
        REPLAYED,
        /** This operator must enter a code. */
        SECOND_FACTOR_NEEDED,
        /** A second factor is already enrolled and must be reset first. */
        ENROLLED,
        /** This operator has no second factor, and no secret was generated for this sign-in. */
        NOT_ENROLLED,
        /** The break-glass account already exists, or is not enabled. */
        BREAK_GLASS
    }

    static SignInDecision refused(Fault fault) {
        return new Refused(fault);
    }

    static SignInDecision accepted(SignInEvent... events) {
        return new Accepted(List.of(events));
    }
}
