package io.craton.hsm.ops.audit;

import io.craton.hsm.core.Printable;
import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.id.SlotId;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Records operator actions from the API, the console and JMX in the audit log. Thread-safe. */
public final class OperatorTrail {
    /** The window in which the records of callers without a credential are limited. */
    static final Duration ANONYMOUS_WINDOW = Duration.ofMinutes(10);

    /** The limit for all addresses together, for each reason: about 1 MB a day in a compressed log. */
    static final int MAX_ANONYMOUS_RECORDS = 100;

    private final DenialLimiter ofAddress = new DenialLimiter(DenialLimiter.MAX_RECORDS, ANONYMOUS_WINDOW);
    private final DenialLimiter ofAllAddresses = new DenialLimiter(MAX_ANONYMOUS_RECORDS, ANONYMOUS_WINDOW);
    private final DenialLimiter summaries = new DenialLimiter(1, DenialLimiter.WINDOW);
    private final AtomicLong suppressed = new AtomicLong();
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

    /** Records, asynchronously, that the node itself did something, such as ending an approval. */
    public void byItself(Act act) {
        var _ = trail.writeSoon(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, AuditEntry.SUCCESS, ""));
    }

    /** Like {@link #write}, for a change that the node has made on a schedule. */
    public boolean writeAsNode(Act act, String result) {
        return trail.write(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, result, ""));
    }

    /** Records a refused request of a known operator asynchronously. */
    public void refused(Actor.Person person, Act act, String reason, String request) {
        var _ = trail.writeSoon(new AuditEntry(clock.instant(), person, act, reason, request));
    }

    /**
     * Records a refused request of a caller without a credential, asynchronously. Anyone can cause these, so beyond a
     * limit they are only counted.
     *
     * @param detail why the request was refused; it is shortened
     * @return whether it got a record; if not, it should not be logged either
     */
    public boolean refusedAnonymous(String source, Act act, String reason, String detail, String request) {
        Instant now = clock.instant();
        if (ofAddress.admit(source, reason, now).isEmpty()
                || ofAllAddresses.admit("", reason, now).isEmpty()) {
            suppressed.incrementAndGet();
            return false;
        }
        Act explained = act.with(List.of(Act.detail("detail", Printable.shortened(detail))));
        refused(new Actor.Person("", source), explained, reason, request);
        return true;
    }

    /** Records how many anonymous requests got no record, at most once a minute. Call this regularly. */
    public void recordSuppressed() {
        if (suppressed.get() > 0 && summaries.admit("", "", clock.instant()).isPresent()) {
            byItself(Act.of("SuppressRecords", Act.detail("anonymous_refusals", suppressed.getAndSet(0))));
        }
    }
}
