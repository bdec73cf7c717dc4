package io.craton.hsm.ops.audit;

import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.id.SlotId;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Records operator actions from the API, the console and JMX in the audit log. Thread-safe. */
public final class OperatorTrail {
    private static final ScopedValue<Actor.Person> PERSON = ScopedValue.newInstance();

    private final AuditTrail trail;
    private final Clock clock;
    private final Function<SlotId, String> tokens;

    /** A trail that knows no tokens. */
    public OperatorTrail(AuditTrail trail, Clock clock) {
        this(trail, clock, _ -> "");
    }

    /** @param tokens returns the label of a token; empty if it is not known */
    public OperatorTrail(AuditTrail trail, Clock clock, Function<SlotId, String> tokens) {
        this.tokens = tokens;
        this.trail = trail;
        this.clock = clock;
    }

    /** Runs {@code work} so that its token requests are attributed to {@code person}. */
    public static <T> T as(Actor.Person person, Supplier<T> work) {
        return ScopedValue.where(PERSON, person).call(work::get);
    }

    /** The operator on whose behalf this thread is running. */
    static Optional<Actor> present() {
        return PERSON.isBound() ? Optional.of(PERSON.get()) : Optional.empty();
    }

    /** Adds the label that the token has now, unless {@code act} names a token already. Blocks briefly. */
    public Act onToken(Act act, SlotId slot) {
        String label = act.details().stream().anyMatch(it -> it.name().equals("token")) ? "" : tokens.apply(slot);
        return label.isEmpty() ? act : act.with(List.of(Act.detail("token", label)));
    }

    /** False while records cannot be written; audited operations must not start then. */
    public boolean isWritable() {
        return trail.isWritable();
    }

    /**
     * Writes a record and waits until it is on disk. If this returns false, the caller must not report success.
     *
     * @param result {@link AuditEntry#SUCCESS}, or the reason for a refusal
     * @param request the request ID; empty if there is none
     */
    public boolean write(Actor.Person person, Act act, String result, String request) {
        return trail.write(new AuditEntry(clock.instant(), person, act, result, request));
    }

    /** Records, asynchronously, that the node itself ended something that an operator had started. */
    public void byItself(Act act) {
        var _ = trail.writeSoon(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, AuditEntry.SUCCESS, ""));
    }

    /** Like {@link #write}, for a change that the node has made on a schedule. */
    public boolean writeAsNode(Act act, String result) {
        return trail.write(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, result, ""));
    }

    /** Records a refused request asynchronously. */
    public void refused(Actor.Person person, Act act, String reason, String request) {
        var _ = trail.writeSoon(new AuditEntry(clock.instant(), person, act, reason, request));
    }
}
