package io.craton.hsm.core.fault;

import io.craton.hsm.core.PastedSecrets;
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
    private final transient @Nullable Reason reason;
    private final @Nullable String detail;

    /** @param detail whole sentences for the caller, without secrets */
    public Refusal(ProblemKind kind, String detail) {
        this(kind, null, detail);
    }

    public Refusal(ProblemKind kind, @Nullable Fault fault, @Nullable String detail) {
        this(kind, fault, null, detail);
    }

    private Refusal(ProblemKind kind, @Nullable Fault fault, @Nullable Reason reason, @Nullable String detail) {
        super(detail == null ? String.valueOf(fault) : PastedSecrets.masked(detail), null, false, false);
        this.kind = kind;
        this.fault = fault;
        this.reason = reason;
        this.detail = detail == null ? null : getMessage();
    }

    /** A token's fault, which each protocol explains in its own words. */
    public static Refusal of(Fault fault) {
        return new Refusal(ProblemKind.of(fault), fault, null);
    }

    /** A token's fault with a more specific message. */
    public static Refusal of(Fault fault, String detail) {
        return new Refusal(ProblemKind.of(fault), fault, detail);
    }

    /** A refused outcome with its reason. */
    public static Refusal of(Outcome.Refused<?> refused) {
        String detail = refused.reason(NodeRefusal.class).map(NodeRefusal::text).orElse(null);
        Refusal refusal = new Refusal(ProblemKind.of(refused.fault()), refused.fault(), detail);
        return refused.reason().map(refusal::because).orElse(refusal);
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
            case Outcome.Refused<T> refused -> throw of(refused);
        };
    }

    /** The same refusal with this reason. A concealed reason is left out, so that no protocol can show it. */
    public Refusal because(Reason cause) {
        return cause.isConcealed() ? this : new Refusal(kind, fault, cause, detail);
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

    public Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    public boolean is(Reason wanted) {
        return wanted.equals(reason);
    }

    /** Empty if there is only a fault. It is for people; programs ask for the {@link #reason}. */
    public Optional<String> detail() {
        return Optional.ofNullable(detail);
    }
}
