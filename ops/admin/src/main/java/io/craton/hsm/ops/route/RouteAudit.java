package io.craton.hsm.ops.route;

import io.craton.hsm.audit.OperatorTrail;
import io.craton.hsm.core.PastedSecrets;
import io.craton.hsm.core.admin.Permission;
import io.craton.hsm.core.audit.Actor;
import io.craton.hsm.core.audit.AuditAction;
import io.craton.hsm.core.audit.AuditEntry;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.AuditedResponse;
import io.craton.hsm.ops.api.FailureReport;
import io.craton.hsm.ops.api.Pin;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.operator.PendingApproval;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Calls route handlers and writes one audit record for every change, denial, use of a key and read of the audit log. Thread-safe. */
public final class RouteAudit {
    private static final Set<Permission> AUDIT_READS = EnumSet.of(Permission.READ_AUDIT, Permission.VERIFY_AUDIT);

    /** The lists and texts from which a restore repeats what a request has revoked. */
    private static final Set<String> NEVER_CUT = Set.of("removeCredentials", "grant", "roles", "group", "serial");

    /** Shared, because its limit is for the whole node. */
    private static final LateOutcomes LATE_OUTCOMES = new LateOutcomes();

    private final OperatorTrail trail;
    private final OperatorInterface through;

    /** For requests that the node runs when they are approved. */
    public RouteAudit(OperatorTrail trail) {
        this(trail, OperatorInterface.APPROVAL);
    }

    public RouteAudit(OperatorTrail trail, OperatorInterface through) {
        this.trail = trail;
        this.through = through;
    }

    /** Calls the route's handler. Open routes are not audited here; the sign-in service writes its own records. */
    public <Q extends Record, R> RouteResult<R> handle(Route<Q, R> route, ApiCall<Q> call) {
        RequestTrace trace = new RequestTrace(through.text());
        if (call.operator().isPresent() && isAudited(route)) {
            return recorded(route, call, trace);
        }
        RouteResult<R> answer;
        try {
            answer = trace.during(() -> route.handle(call));
        } catch (RuntimeException e) {
            var _ = recordedIfNeeded(route, call, ProblemKind.DEFECT.name(), trace);
            throw e;
        }
        if (trace.events().isEmpty()
                && answer instanceof RouteResult.Refused<R>(Problem problem)
                && isDenial(route, call, problem)) {
            refused(route, call, ProblemKind.valueOf(problem.kind()));
        }
        return recordedIfNeeded(route, call, result(answer), trace) ? answer : notWritable("Use another node.");
    }

    /** A team is told that the things of other teams do not exist. */
    private static boolean isDenial(Route<?, ?> route, ApiCall<?> call, Problem problem) {
        return call.operator()
                .filter(operator -> problem.kind().equals(ProblemKind.NOT_ALLOWED.name())
                        || (problem.kind().equals(ProblemKind.NOT_FOUND.name())
                                && !operator.tokensFor(route.operation()).isAll()
                                && !call.parameters().containsKey(Parameters.SLOT)))
                .isPresent();
    }

    /** A read needs a record if it has used a key or read a secret. */
    private boolean recordedIfNeeded(
            Route<?, ?> route, ApiCall<? extends Record> call, String result, RequestTrace trace) {
        return trace.events().isEmpty()
                || trail.write(person(call), withToken(act(route, call), call), result, call.requestId(), trace);
    }

    private <Q extends Record, R> RouteResult<R> recorded(Route<Q, R> route, ApiCall<Q> call, RequestTrace trace) {
        Actor.Person person = person(call);
        if (!trail.isWritable()) {
            return notWritable("Use another node.");
        }
        AuditAction act = withToken(act(route, call), call);
        Optional<String> flaw = tooLong(act).or(() -> pastedSecret(route, call));
        if (flaw.isPresent()) {
            trail.refused(person, act, ProblemKind.MALFORMED_REQUEST.name(), call.requestId());
            return new RouteResult.Refused<>(Problem.of(ProblemKind.MALFORMED_REQUEST, flaw.get()));
        }
        UnknownOutcome unknown = new UnknownOutcome();
        RouteResult<R> answer;
        try {
            answer = trace.during(() -> unknown.during(() -> route.handle(call)));
        } catch (RuntimeException e) {
            // The change may have been made despite the exception.
            var _ = trail.write(person, act, ProblemKind.DEFECT.name(), call.requestId(), trace);
            throw e;
        }
        AuditAction done = withNew(act, outcome(answer)).with(approval(answer));
        boolean isRecorded = trail.write(person, done, result(answer), call.requestId(), trace);
        if (result(answer).equals(AuditEntry.UNKNOWN)) {
            AuditAction late = trail.completed(done, trace).with(List.of(AuditAction.detail("late", true)));
            unknown.check()
                    .ifPresent(check -> LATE_OUTCOMES.follow(
                            call.requestId(), check, result -> trail.write(person, late, result, call.requestId())));
        }
        return isRecorded ? answer : notWritable("The change may have been made; check on another node.");
    }

    private static <R> RouteResult<R> notWritable(String advice) {
        return new RouteResult.Refused<>(
                Problem.of(ProblemKind.UNAVAILABLE, "This node cannot write its audit log. " + advice));
    }

    private static Optional<String> tooLong(AuditAction act) {
        return act.details().stream()
                .filter(detail -> NEVER_CUT.contains(detail.name()) && detail.isCut())
                .findFirst()
                .map(detail -> "The field " + detail.name()
                        + " is too long for the audit log. Shorten it, or split the change into several.");
    }

    /** A change would store the secret as a name or description, which others can read. */
    private static Optional<String> pastedSecret(Route<?, ?> route, ApiCall<? extends Record> call) {
        if (!route.method().changes() || !(call.request() instanceof AuditedRequest)) {
            return Optional.empty();
        }
        return details(withoutSecrets(call.request())).stream()
                .flatMap(field -> PastedSecrets.kindIn(field.value().toString())
                        .map(
                                kind -> "The field " + field.name() + " contains " + kind + ", so nothing was changed."
                                        + " Leave it out. To name a credential, use its ID from 'craton-admin application credential list'.")
                        .stream())
                .findFirst();
    }

    /** Records a request of a known operator that is refused before it reaches its route's handler. */
    public void refused(Route<?, ?> route, ApiCall<? extends Record> call, ProblemKind kind) {
        trail.refused(person(call), withToken(act(route, call), call), kind.name(), call.requestId());
    }

    /**
     * Records a request whose credential was refused, up to a limit.
     *
     * @return whether it got a record; if not, it should not be logged either
     */
    public boolean refusedAnonymous(Route<?, ?> route, String source, String reason, String detail, String id) {
        return new RequestTrace(through.text())
                .during(() -> trail.refusedAnonymous(
                        source, AuditAction.of(route.operation().id()), reason, detail, id));
    }

    /** Call before the change, which may rename or delete the token. */
    private AuditAction withToken(AuditAction act, ApiCall<?> call) {
        return Parameters.slot(call.parameters().getOrDefault("slot", ""))
                .map(slot -> trail.onToken(act, slot))
                .orElse(act);
    }

    private Actor.Person person(ApiCall<?> call) {
        return new Actor.Person(
                call.operator().map(it -> it.id().toString()).orElse(""), call.source(), through.with(call.chain()));
    }

    private static boolean isAudited(Route<?, ?> route) {
        return route.method().changes()
                || route.access() instanceof Access.Needs(Permission permission) && AUDIT_READS.contains(permission);
    }

    private static AuditAction act(Route<?, ?> route, ApiCall<? extends Record> call) {
        AuditAction act = AuditAction.of(route.operation().id()).with(details(call.parameters()));
        return call.request() instanceof AuditedRequest ? act.with(details(withoutSecrets(call.request()))) : act;
    }

    private static Map<String, Object> withoutSecrets(Record request) {
        Map<String, Object> fields = RequestText.fields(request);
        fields.values().removeIf(Pin.class::isInstance);
        return fields;
    }

    private static List<AuditAction.Detail> details(Map<String, ?> values) {
        List<AuditAction.Detail> details = new ArrayList<>();
        values.forEach((name, value) -> details.addAll(
                switch (value) {
                    case Record nested -> details(withoutSecrets(nested));
                    case Enum<?> constant -> List.of(AuditAction.detail(name, ApiJson.text(constant.name())));
                    default -> List.of(AuditAction.detail(name, value));
                }));
        return details;
    }

    private static String result(RouteResult<?> answer) {
        return switch (answer) {
            case RouteResult.Value<?>(FailureReport verdict)
            when !verdict.failure().isEmpty() -> AuditEntry.FAILED;
            case RouteResult.Value<?> _ -> AuditEntry.SUCCESS;
            case RouteResult.Refused<?>(Problem problem) -> reason(problem);
            case RouteResult.Pending<?> _ -> "APPROVAL_PENDING";
            case RouteResult.Approved<?> approved -> result(approved.answer());
        };
    }

    /** A response may repeat fields of its request. */
    private static AuditAction withNew(AuditAction act, List<AuditAction.Detail> more) {
        return act.with(more.stream()
                .filter(detail ->
                        act.details().stream().noneMatch(known -> known.name().equals(detail.name())))
                .toList());
    }

    private static List<AuditAction.Detail> outcome(RouteResult<?> answer) {
        if (answer instanceof RouteResult.Approved<?> approved) {
            return outcome(approved.answer());
        }
        List<AuditAction.Detail> details = new ArrayList<>();
        if (answer instanceof RouteResult.Value<?>(Record value) && value instanceof AuditedResponse) {
            details.addAll(details(RequestText.fields(value)));
        }
        if (answer instanceof RouteResult.Value<?>(FailureReport verdict)
                && !verdict.failure().isEmpty()) {
            details.add(AuditAction.detail("failure", verdict.failure()));
        }
        return details;
    }

    private static List<AuditAction.Detail> approval(RouteResult<?> answer) {
        return switch (answer) {
            case RouteResult.Pending<?>(PendingApproval pending) ->
                List.of(
                        AuditAction.detail("approval", pending.approval()),
                        AuditAction.detail("change", pending.description()));
            case RouteResult.Approved<?> approved ->
                List.of(
                        AuditAction.detail("approval", approved.approval()),
                        AuditAction.detail("approvedBy", approved.by()));
            case RouteResult.Value<?> _, RouteResult.Refused<?> _ -> List.of();
        };
    }

    private static String reason(Problem problem) {
        if (problem.kind().equals(ProblemKind.OUTCOME_UNKNOWN.name())) {
            return AuditEntry.UNKNOWN;
        }
        String fault = problem.fault();
        return fault == null ? problem.kind() : fault;
    }
}
