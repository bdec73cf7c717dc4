package io.craton.hsm.audit;

import io.craton.hsm.auth.application.RefusedClient;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.id.SlotId;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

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
    private final RecordNames names;

    /** A trail that knows no tokens. */
    public OperatorTrail(AuditTrail trail, Clock clock) {
        this(trail, clock, new RecordNames(_ -> "", true));
    }

    public OperatorTrail(AuditTrail trail, Clock clock, RecordNames names) {
        this.names = names;
        this.trail = trail;
        this.clock = clock;
    }

    /** Adds the label that the token has now, unless {@code act} names a token already. Blocks briefly. */
    public AuditAction onToken(AuditAction act, SlotId slot) {
        String label = act.value("token").isPresent() ? "" : names.tokens().apply(slot);
        return label.isEmpty() ? act : act.with(List.of(AuditAction.detail("token", label)));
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
    public boolean write(Actor.Person person, AuditAction act, String result, String request) {
        return trail.write(new AuditEntry(clock.instant(), person, act, result, request));
    }

    /** The same for a request of the API, with what it has done on tokens as its steps. */
    public boolean write(Actor.Person person, AuditAction act, String result, String request, RequestTrace trace) {
        List<Step> steps = new RequestSummary(trace).steps();
        return RequestSummary.write(
                trail, new AuditEntry(clock.instant(), person, completed(act, trace), result, request, steps), true);
    }

    /** Adds the token and the key that a request has worked on, as far as its parameters do not name them. */
    public AuditAction completed(AuditAction act, RequestTrace trace) {
        Optional<AuditAction> main = new RequestSummary(trace).main().map(AuditEntry::act);
        List<AuditAction.Detail> token = main.stream()
                .flatMap(it -> it.details().stream())
                .filter(it -> it.name().equals("slot") || it.name().equals("token"))
                .filter(it ->
                        act.value("slot").isEmpty() && act.value(it.name()).isEmpty())
                .toList();
        // A creation first looks up names that do not exist.
        String key = trace.key().isEmpty() || trace.lacksKey()
                ? main.flatMap(RecordNames::labelIn).orElse(trace.key())
                : trace.key();
        return names.completed(act.with(token), trace, key);
    }

    /** Records, asynchronously, that the node itself did something, such as ending an approval. */
    public void byItself(AuditAction act) {
        var _ = trail.writeSoon(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, AuditEntry.SUCCESS, ""));
    }

    /** Like {@link #write}, for a change that the node has made on a schedule. */
    public boolean writeAsNode(AuditAction act, String result) {
        return trail.write(new AuditEntry(clock.instant(), Actor.Itself.NODE, act, result, ""));
    }

    /** Records a refused request of a known operator asynchronously. */
    public void refused(Actor.Person person, AuditAction act, String reason, String request) {
        var _ = trail.writeSoon(new AuditEntry(clock.instant(), person, act, reason, request));
    }

    /**
     * Records a refused request of a caller without a credential, asynchronously. Anyone can cause these, so beyond a
     * limit they are only counted.
     *
     * @param detail why the request was refused; it is shortened
     * @return whether it got a record; if not, it should not be logged either
     */
    public boolean refusedAnonymous(String source, AuditAction act, String reason, String detail, String request) {
        return limited(new Actor.Person("", source, currentInterface()), source, act, reason, detail, request);
    }

    /** Records a refused credential of an application, with the limits of {@link #refusedAnonymous}. */
    public void refusedApplication(RefusedClient client) {
        String source = client.origin();
        Authentication shown =
                new Authentication(currentInterface().interfaceName(), Printable.shortened(client.credential()), "");
        Actor actor = client.application().isPresent()
                ? new Actor.Application(
                        NameCachingHsm.NO_APPLICATION,
                        Caller.application(client.application().get(), source),
                        shown)
                : new Actor.Person("", source, shown);
        limited(actor, source, AuditAction.of("AuthenticateApplication"), "INVALID_CREDENTIAL", client.reason(), "");
    }

    private boolean limited(Actor actor, String source, AuditAction act, String reason, String detail, String request) {
        Instant now = clock.instant();
        if (ofAddress.admit(source, reason, now).isEmpty()
                || ofAllAddresses.admit("", reason, now).isEmpty()) {
            suppressed.incrementAndGet();
            return false;
        }
        AuditAction explained = act.with(List.of(AuditAction.detail("detail", Printable.shortened(detail))));
        var _ = trail.writeSoon(new AuditEntry(now, actor, explained, reason, request));
        return true;
    }

    /** The interface of the request that this thread serves, for records that a service writes itself. */
    public static Authentication currentInterface() {
        return RequestTrace.current()
                .map(it -> Authentication.through(it.authentication().interfaceName()))
                .orElse(Authentication.UNKNOWN);
    }

    /** Records how many anonymous requests got no record, at most once a minute. Call this regularly. */
    public void recordSuppressed() {
        if (suppressed.get() > 0 && summaries.admit("", "", clock.instant()).isPresent()) {
            byItself(AuditAction.of(
                    "SuppressRecords", AuditAction.detail("anonymous_refusals", suppressed.getAndSet(0))));
        }
    }
}
