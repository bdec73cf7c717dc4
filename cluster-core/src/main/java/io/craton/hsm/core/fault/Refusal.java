package io.craton.hsm.core.fault;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends a request that cannot be carried out. Request handlers and the services behind them throw it, and each protocol
 * turns it into its own error. State machines and the signing path return an {@link Outcome} instead.
 *
 * <p>A refusal is an answer and not a defect, so it has no stack trace.
 */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ProblemKind kind;
    private final @Nullable Fault fault;
    private final @Nullable String detail;

    /** @param detail whole sentences for the caller, without secrets */
    public Refusal(ProblemKind kind, String detail) {
        this(kind, null, detail);
    }

    public Refusal(ProblemKind kind, @Nullable Fault fault, @Nullable String detail) {
        super(detail == null ? String.valueOf(fault) : detail, null, false, false);
        this.kind = kind;
        this.fault = fault;
        this.detail = detail;
    }

    /** A token's fault, which each protocol explains in its own words. */
    public static Refusal of(Fault fault) {
        return new Refusal(ProblemKind.of(fault), fault, null);
    }

    /** A token's fault with a more specific message. */
    public static Refusal of(Fault fault, String detail) {
        return new Refusal(ProblemKind.of(fault), fault, detail);
    }

    /** The request is wrong, whatever the state of the cluster. */
    public static Refusal malformed(String detail) {
        return new Refusal(ProblemKind.MALFORMED_REQUEST, detail);
    }

    /** The request is not possible in the current state. */
    public static Refusal conflict(String detail) {
        return new Refusal(ProblemKind.CONFLICT, detail);
    }

    /** Returns the value of an outcome, or throws its fault. */
    public static <T> T valueOf(Outcome<T> outcome) {
        return switch (outcome) {
            case Outcome.Done<T>(T value) -> value;
            case Outcome.Refused<T>(Fault fault) -> throw of(fault);
        };
    }

    public ProblemKind kind() {
        return kind;
    }

    /** Present if a token has refused. */
    public Optional<Fault> fault() {
        return Optional.ofNullable(fault);
    }

    public boolean is(Fault wanted) {
        return fault == wanted;
    }

    /** Empty if there is only a fault. */
    public Optional<String> detail() {
        return Optional.ofNullable(detail);
    }
}
