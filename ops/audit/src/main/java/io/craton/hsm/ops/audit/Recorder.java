package io.craton.hsm.ops.audit;

import io.craton.hsm.actors.access.ApplicationTraffic;
import io.craton.hsm.core.access.Denial;
import io.craton.hsm.core.audit.Act;
import io.craton.hsm.core.audit.Act.Detail;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.NodeRefusal;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.hsm.Call;
import io.craton.hsm.core.hsm.Peer;
import io.craton.hsm.core.hsm.Principal;
import io.craton.hsm.core.id.ApplicationId;
import io.craton.hsm.core.object.rules.ModeRefusal;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs requests and records them in the audit log. If the record cannot be written, the result is {@link
 * NodeRefusal#AUDIT_LOG_FAILED}, which makes the client library retry on another node. That node finds the result of the first
 * attempt and records it. Thread-safe.
 */
public final class Recorder {
    private static final String DEFECT = "DEFECT";

    private final AuditTrail trail;
    private final Clock clock;
    private final KeyUses keyUses;
    private final RecordNames names;
    private final DenialLimiter denials = new DenialLimiter();

    public Recorder(AuditTrail trail, Clock clock, KeyUses keyUses, RecordNames names) {
        this.names = names;
        this.trail = trail;
        this.clock = clock;
        this.keyUses = keyUses;
    }

    /**
     * Runs and records a change. If the result came from an earlier attempt, the record is marked {@code retry}.
     *
     * @param wanted details for the record of a request that does not succeed
     * @param made returns details of a successful result for the record
     * @param mayLag whether the record of this result may be written after the reply; refusals never are
     */
    <T> Outcome<T> change(
            Call call,
            Act act,
            Supplier<List<Detail>> wanted,
            Function<? super T, List<Detail>> made,
            Predicate<? super T> mayLag,
            Supplier<Outcome<T>> work,
            Runnable discard) {
        if (!trail.isWritable()) {
            discard.run();
            return Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
        }
        Outcome<T> outcome = attempt(call, act, work);
        Act asked = outcome.isDone() ? act : act.with(wanted.get());
        if (recordedAsDenied(call, asked, outcome)) {
            return outcome;
        }
        Act done = call.retry().isSet() ? asked.with(List.of(Act.detail("retry", true))) : asked;
        boolean recorded = outcome instanceof Outcome.Done<T>(T value)
                ? write(entry(call, done.with(made.apply(value)), outcome), mayLag.test(value))
                : trail.write(unsuccessful(call, done, outcome));
        return recorded ? outcome : Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
    }

    /** A change that the cluster did not answer may have been made. The client's retry records whether it was. */
    private AuditEntry unsuccessful(Call call, Act act, Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?>(Fault fault, var _)
                        && (fault == Fault.DEVICE_ERROR || fault == Fault.NO_MAJORITY)
                ? entry(call, act.with(List.of(Act.detail("reason", fault.name()))), AuditEntry.UNKNOWN)
                : entry(call, act, outcome);
    }

    private boolean write(AuditEntry entry, boolean mayLag) {
        return mayLag && !keyUses.waitsForDisk() ? trail.writeSoon(entry) : trail.write(entry);
    }

    RecordNames names() {
        return names;
    }

    /** Records that a secret is about to be returned. If this fails, the secret must be withheld. */
    boolean reveal(Call call, Act act) {
        return trail.write(entry(call, act, AuditEntry.SUCCESS));
    }

    <T> Outcome<T> use(Call call, Act act, Supplier<Outcome<T>> work) {
        if (!keyUses.areRecorded()) {
            Outcome<T> outcome = work.get();
            var _ = recordedAsDenied(call, act, outcome);
            return outcome;
        }
        if (!trail.isWritable()) {
            return Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
        }
        Outcome<T> outcome = attempt(call, act, work);
        return recordedAsDenied(call, act, outcome) || write(entry(call, act, outcome), true)
                ? outcome
                : Outcome.refused(NodeRefusal.AUDIT_LOG_FAILED);
    }

    /**
     * Records a call that the application's grants or rate limits refused, unless there are too many. Such a call has
     * changed and revealed nothing, so it does not wait for the disk.
     *
     * @return false if the call was not denied
     */
    boolean recordedAsDenied(Call call, Act act, Outcome<?> outcome) {
        Optional<Denial> denial = Denial.of(outcome);
        if (denial.isEmpty()) {
            return false;
        }
        denials.admit(ApplicationTraffic.nameOf(call.principal()), denial.get(), clock.instant())
                .ifPresent(suppressed -> {
                    Act denied = act.with(
                                    List.of(Act.detail("reason", denial.get().label())))
                            .with(suppressed == 0 ? List.of() : List.of(Act.detail("suppressed", suppressed)));
                    var _ = trail.writeSoon(entry(call, denied, outcome));
                });
        return true;
    }

    /** Records unexpected exceptions too, because the operation may still have taken effect. */
    private <T> Outcome<T> attempt(Call call, Act act, Supplier<Outcome<T>> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            var _ = trail.writeSoon(entry(call, act, DEFECT));
            throw e;
        }
    }

    /**
     * Records that {@code peer} was given this application ID. Skipped for operators, whose requests are recorded under
     * their own name.
     */
    void admitted(ApplicationId application, Peer peer) {
        initialize(peer).ifPresent(act -> {
            var _ = trail.writeSoon(new AuditEntry(
                    clock.instant(), new Actor.Application(application, peer.caller()), act, AuditEntry.SUCCESS, ""));
        });
    }

    private static Optional<Act> initialize(Peer peer) {
        return switch (peer) {
            case Peer.Named(String name, String origin, long _) ->
                Optional.of(Act.of("Initialize", Act.detail("name", name), Act.detail("from", origin)));
            case Peer.Operator _ -> Optional.empty();
        };
    }

    private AuditEntry entry(Call call, Act act, Outcome<?> outcome) {
        Act explained = outcome.reason(ModeRefusal.class)
                .map(it -> act.with(List.of(Act.detail("mode", it.wireName()))))
                .orElse(act);
        return entry(
                call,
                explained,
                outcome instanceof Outcome.Refused<?> it ? it.fault().name() : AuditEntry.SUCCESS);
    }

    private static Act withMarks(Call call, Act act) {
        return call.names()
                .keyState()
                .map(it -> act.with(List.of(Act.detail("key_state", it.word()))))
                .orElse(act)
                .asApproved(call.indicator().isApproved());
    }

    /** An operator's API request has a record of its own, so its calls are marked as its steps. */
    private AuditEntry entry(Call call, Act act, String result) {
        Instant now = clock.instant();
        Act named = names.add(call, withMarks(call, act));
        return switch (call.principal()) {
            case Principal.Application it ->
                new AuditEntry(
                        now,
                        new Actor.Application(call.application(), it.caller()),
                        named,
                        result,
                        Long.toString(call.sequence()));
            case Principal.Operator it ->
                new AuditEntry(
                        now,
                        it.person(),
                        named.with(List.of(Act.detail("step", call.sequence()))),
                        result,
                        it.request());
            case Principal.Node _ -> new AuditEntry(now, Actor.Itself.NODE, named, result, "");
        };
    }
}
