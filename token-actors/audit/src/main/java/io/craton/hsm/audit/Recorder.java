package io.craton.hsm.audit;

import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.access.MissingApproval;
import io.craton.hsm.core.application.ApplicationInterface;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.Authentication;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.audit.RequestTrace.Event;
import io.craton.hsm.core.audit.RequestTrace.Kind;
import io.craton.hsm.core.audit.Step;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.HsmRequest;
import io.craton.hsm.core.hsm.KeyRequest;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.hsm.RequestDescription.Recording;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.id.Caller;
import io.craton.hsm.core.key.KeyChange;
import io.craton.hsm.core.key.KeyRefusal;
import io.craton.hsm.core.object.rules.ModeRefusal;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs requests and records them in the audit log. If the record cannot be written, the result is {@link
 * NodeRefusal#AUDIT_LOG_FAILED}, which makes the client library retry on another node. That node finds the result of the first
 * attempt and records it. Thread-safe.
 */
public final class Recorder implements RequestTrace.Log {
    private static final String DEFECT = "DEFECT";
    private static final String REASON = "reason";

    /** The operation of a request that was refused before it made a call that has a name in the log. */
    private static final String REQUEST = "Request";

    private final AuditTrail trail;
    private final Clock clock;
    private final KeyUseAuditMode keyUses;
    private final RecordNames names;
    private final DenialLimiter denials = new DenialLimiter();

    public Recorder(AuditTrail trail, Clock clock, KeyUseAuditMode keyUses, RecordNames names) {
        this.names = names;
        this.trail = trail;
        this.clock = clock;
        this.keyUses = keyUses;
    }

    RecordNames names() {
        return names;
    }

    /** Runs and records a change. If the result came from an earlier attempt, the record is marked {@code retry}. */
    <T> Outcome<T> change(
            Call call, HsmRequest<T> request, Recording recording, AuditAction act, Supplier<Outcome<T>> work) {
        if (!trail.isWritable()) {
            request.close();
            return Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
        }
        Outcome<T> outcome = attempt(call, act, Kind.CHANGE, work);
        AuditAction whole = act.with(
                outcome instanceof Outcome.Done<T>(T value)
                        ? RequestAuditDetails.ofResult(request, value)
                        : names.changedBy(RequestAuditDetails.toCreate(request)));
        List<AuditAction> steps =
                KeyAuditDetails.steps(request, whole, outcome, call.names().report(), names);
        if (recordedAsDenied(call, steps::getFirst, outcome)
                || (isPartOfRequest(call)
                        && (isHousekeeping(request, recording, outcome) || isMiss(request, outcome)))) {
            return outcome;
        }
        boolean mayLag = recording == Recording.OBJECT_CHANGE
                && outcome instanceof Outcome.Done<T>(T value)
                && RequestAuditDetails.changedOnlySessionObjects(request, value);
        boolean recorded = true;
        for (AuditAction step : steps) {
            AuditAction marked = call.retry().isSet() ? step.with(List.of(AuditAction.detail("retry", true))) : step;
            recorded &= write(call, ofChange(call, marked, outcome), Kind.CHANGE, mayLag);
        }
        return recorded ? outcome : Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
    }

    /** A name that means no key is recorded like a search that finds nothing: by its request, and within a limit. */
    private static boolean isMiss(HsmRequest<?> request, Outcome<?> outcome) {
        return request instanceof KeyRequest.Changing it
                && it.target().handle().isEmpty()
                && outcome.isRefused(KeyRefusal.NO_SUCH_KEY);
    }

    /** An operator's session can end after the request that it has served. */
    private static boolean isPartOfRequest(Call call) {
        return call.principal() instanceof Principal.Operator || traceOf(call).isPresent();
    }

    /** How a larger request enters its session and cleans up is no part of its record, nor are statistics. A refused login is. */
    private static boolean isHousekeeping(HsmRequest<?> request, Recording recording, Outcome<?> outcome) {
        return (recording == Recording.LOGIN && (outcome.isDone() || request instanceof HsmRequest.Logout))
                || (request instanceof KeyRequest.Change mark && mark.change() instanceof KeyChange.MarkFetched)
                || (request instanceof HsmRequest.DestroyObject it
                        && it.object().isSessionObject());
    }

    /** A change that the cluster did not answer may have been made. The client's retry records whether it was. */
    private AuditEntry ofChange(Call call, AuditAction act, Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?>(Fault fault, var _)
                        && (fault == Fault.DEVICE_ERROR || fault == Fault.NO_MAJORITY)
                ? entry(call, act.with(List.of(AuditAction.detail("reason", fault.name()))), AuditEntry.UNKNOWN)
                : entry(call, act, outcome);
    }

    /** Records that a secret is about to be returned. If this fails, the secret must be withheld. */
    boolean reveal(Call call, AuditAction act) {
        return trail.isWritable() && write(call, entry(call, act, AuditEntry.SUCCESS), Kind.READ, false);
    }

    <T> Outcome<T> use(Call call, Supplier<AuditAction> described, Supplier<Outcome<T>> work) {
        if (!keyUses.areRecorded()) {
            return recordedUse(call, described, work.get());
        }
        if (!trail.isWritable()) {
            return Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
        }
        AuditAction act = described.get();
        return recordedUse(call, () -> act, attempt(call, act, Kind.USE, work));
    }

    /** A use that involves an approval is evidence, so no setting and no limit can keep it from the disk. */
    private <T> Outcome<T> recordedUse(Call call, Supplier<AuditAction> act, Outcome<T> outcome) {
        boolean isEvidence = !call.names().approval().isEmpty();
        if (!isEvidence && (recordedAsDenied(call, act, outcome) || !keyUses.areRecorded())) {
            return outcome;
        }
        return write(call, entry(call, act.get(), outcome), Kind.USE, !isEvidence)
                ? outcome
                : Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
    }

    /** Runs a request that is recorded only if it is denied. */
    <T> Outcome<T> query(Call call, Supplier<AuditAction> act, Supplier<Outcome<T>> work) {
        Outcome<T> outcome = work.get();
        var _ = recordedAsDenied(call, act, outcome);
        return outcome;
    }

    /** Returns false if the call was not denied. */
    private boolean recordedAsDenied(Call call, Supplier<AuditAction> act, Outcome<?> outcome) {
        if (!(outcome instanceof Outcome.Refused<?> refused)) {
            return false;
        }
        Optional<Denial> denial = Denial.of(outcome);
        List<AuditAction.Detail> request = refused.reason(MissingApproval.class).stream()
                .map(it -> AuditAction.detail("approval", it.request()))
                .toList();
        denial.ifPresent(
                it -> denied(call, act.get().with(request), it, refused.fault().name()));
        return denial.isPresent();
    }

    /** Records a call that the application's grants or rate limits refused. */
    void denied(Call call, AuditAction act, Denial denial, String result) {
        Supplier<AuditEntry> entry =
                () -> entry(call, act.with(List.of(AuditAction.detail(REASON, denial.label()))), result);
        traceOf(call)
                .ifPresentOrElse(
                        trace -> trace.add(new Event(entry.get(), Kind.DENIAL, false)),
                        () -> writeLimited(call.principal().caller(), denial.label(), entry));
    }

    /** A refused request has changed and revealed nothing, so it does not wait for the disk. */
    private void writeLimited(Caller caller, Object reason, Supplier<AuditEntry> refused) {
        denials.admit(caller.name(), reason, clock.instant()).ifPresent(suppressed -> {
            AuditEntry it = refused.get();
            AuditAction act =
                    it.act().with(suppressed == 0 ? List.of() : List.of(AuditAction.detail("suppressed", suppressed)));
            var _ = RequestSummary.write(
                    trail, new AuditEntry(it.time(), it.actor(), act, it.result(), it.request(), it.steps()), false);
        });
    }

    private boolean write(Call call, AuditEntry entry, Kind kind, boolean mayLag) {
        boolean waitsForDisk = !mayLag || keyUses.waitsForDisk();
        RequestTrace trace = traceOf(call).orElse(null);
        if (trace != null) {
            trace.add(new Event(entry, kind, waitsForDisk));
            return true;
        }
        return waitsForDisk ? trail.write(entry) : trail.writeSoon(entry);
    }

    /** What the node does in its own name is no step of a request that has caused it. */
    private static Optional<RequestTrace> traceOf(Call call) {
        return call.principal() instanceof Principal.Node ? Optional.empty() : RequestTrace.current();
    }

    /** Records unexpected exceptions too, because the operation may still have taken effect. */
    private <T> Outcome<T> attempt(Call call, AuditAction act, Kind kind, Supplier<Outcome<T>> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            var _ = write(call, entry(call, act, DEFECT), kind, true);
            throw e;
        }
    }

    /**
     * Records a request of an application at the KMS listener if it has failed, or if one of its calls needs a record.
     * The authenticator records refused credentials.
     */
    @Override
    public boolean record(RequestTrace trace) {
        RequestSummary summary = new RequestSummary(trace);
        Caller caller = trace.caller().orElse(null);
        if (caller == null) {
            return trace.events().isEmpty();
        }
        if (!summary.hasOnlyDenials()) {
            return RequestSummary.write(trail, entry(caller, trace, summary), summary.waitsForDisk());
        }
        if (!trace.events().isEmpty() || !trace.failure().isEmpty()) {
            Object reason = summary.main().flatMap(it -> it.act().value(REASON)).orElse(trace.failure());
            writeLimited(caller, reason, () -> entry(caller, trace, summary));
        }
        return true;
    }

    private AuditEntry entry(Caller caller, RequestTrace trace, RequestSummary summary) {
        AuditEntry main = summary.main().orElse(null);
        String result = summary.result();
        List<Step> steps = summary.steps();
        boolean isOnlyStep = steps.size() == 1
                && steps.getFirst().count() == 1
                && steps.getFirst().result().equals(result);
        AuditAction act = main == null ? refused(trace) : main.act();
        act = act.with(trace.call().isEmpty() ? List.of() : List.of(AuditAction.detail("call", trace.call())));
        ApplicationId process =
                main != null && main.actor() instanceof Actor.Application it ? it.id() : NameCachingHsm.NO_APPLICATION;
        return new AuditEntry(
                clock.instant(),
                new Actor.Application(process, caller, trace.authentication()),
                names.completed(act, trace, trace.key())
                        .asApproved(trace.events().stream()
                                .allMatch(it -> it.entry().act().approved())),
                result,
                main == null ? "" : main.request(),
                isOnlyStep ? List.of() : steps);
    }

    /** The listener gets the same answer whether a token or a key is missing or hidden by the grants. */
    private static AuditAction refused(RequestTrace trace) {
        AuditAction.Detail hidden = AuditAction.detail(REASON, "not-found-or-not-granted");
        if (trace.slot().isEmpty() && !trace.missingToken().isEmpty()) {
            return AuditAction.of(REQUEST, hidden, AuditAction.detail("token", trace.missingToken()));
        }
        return trace.lacksKey() ? AuditAction.of(REQUEST, hidden) : AuditAction.of(REQUEST);
    }

    /**
     * Records that a PKCS#11 client was given this application ID. The sessions of operators and of the KMS listener
     * are internal.
     */
    void admitted(ApplicationId application, Peer peer) {
        if (RequestTrace.current().isPresent()) {
            return;
        }
        initialize(peer).ifPresent(act -> {
            Actor actor = new Actor.Application(
                    application, peer.caller(), Authentication.through(ApplicationInterface.PKCS11.text()));
            var _ = trail.writeSoon(new AuditEntry(clock.instant(), actor, act, AuditEntry.SUCCESS, ""));
        });
    }

    private static Optional<AuditAction> initialize(Peer peer) {
        return switch (peer) {
            case Peer.Named(String name, String origin, long _) ->
                Optional.of(AuditAction.of(
                        "Initialize", AuditAction.detail("name", name), AuditAction.detail("from", origin)));
            case Peer.Operator _ -> Optional.empty();
        };
    }

    private AuditEntry entry(Call call, AuditAction act, Outcome<?> outcome) {
        AuditAction explained = outcome.reason(ModeRefusal.class)
                .map(it -> act.with(List.of(AuditAction.detail("mode", it.wireName()))))
                .orElse(act);
        return entry(
                call,
                explained,
                outcome instanceof Outcome.Refused<?> it ? it.fault().name() : AuditEntry.SUCCESS);
    }

    private static AuditAction withMarks(Call call, AuditAction act) {
        List<AuditAction.Detail> approval = call.names().approval();
        AuditAction marked = approval.isEmpty()
                ? act
                : act.with(approval.stream()
                        .filter(it -> act.value(it.name()).isEmpty())
                        .toList());
        return call.names()
                .keyState()
                .map(it -> marked.with(List.of(AuditAction.detail("key_state", it.word()))))
                .orElse(marked)
                .asApproved(call.indicator().isApproved());
    }

    private AuditEntry entry(Call call, AuditAction act, String result) {
        Instant now = clock.instant();
        AuditAction named = names.add(call, withMarks(call, act));
        return switch (call.principal()) {
            case Principal.Application it ->
                new AuditEntry(
                        now,
                        new Actor.Application(call.application(), it.caller(), it.authentication()),
                        named,
                        result,
                        Long.toString(call.sequence()));
            case Principal.Operator it -> new AuditEntry(now, it.person(), named, result, it.request());
            case Principal.Node _ -> new AuditEntry(now, Actor.Itself.NODE, named, result, "");
        };
    }
}
