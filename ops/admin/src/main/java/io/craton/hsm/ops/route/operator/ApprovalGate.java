package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand.Fault;
import io.craton.hsm.auth.approval.ApprovalLimits;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.core.access.Approval;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.Effect;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.id.SlotSet;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.ApiJson;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.approvals.ApprovalExecutor.Result;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.approvals.ApprovalService.ApprovalStatus;
import io.craton.hsm.ops.approvals.ApprovalService.ProposedChange;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.Impact;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.RequestText;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.RouteAudit;
import io.craton.hsm.ops.route.RouteResult;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Wraps every route, so that all interfaces (API, console, JMX) keep operators to their tokens and enforce the approval
 * rules. A request that needs approval is stored. After the last approval the change is executed once: by this node if the operation
 * {@linkplain AdminOperation#executesOnApproval allows that}, or when the requester repeats the request. Thread-safe.
 */
public final class ApprovalGate {
    /** The same time limit as for a request to the API. */
    private static final Duration EXECUTION_TIMEOUT = Duration.ofSeconds(15);

    private static final ScopedValue<String> COMPLETED = ScopedValue.newInstance();

    private final NodeAccess node;

    public ApprovalGate(NodeAccess node) {
        this.node = node;
    }

    /**
     * Runs a call that repeats the request {@code approval}. If it differs, for example by a mistyped PIN, it is refused
     * instead of being stored as a new request.
     */
    public static <T> T completing(String approval, Supplier<T> call) {
        return ScopedValue.where(COMPLETED, approval).call(call::get);
    }

    /** Returns the route with the checks added. */
    public <Q extends Record, R> Route<Q, R> before(Route<Q, R> route) {
        AdminOperation operation = route.operation();
        if (operation.permission().isEmpty()) {
            return route;
        }
        boolean isGuarded = operation.supportsApproval() || operation == AdminOperation.APPROVAL_APPROVE;
        return route.handledBy(received -> {
            ApiCall<Q> call = isGuarded || operation.changesState() ? confirmed(node, received, operation) : received;
            if (!isGuarded && call.caller().tokensFor(operation).isAll()) {
                return route.handle(call);
            }
            Impact impact = allowed(route, call);
            int needed = impact.approvals(node.local().approvalRules(), call.caller());
            return needed == 0 ? route.handle(call) : ask(route, impact, needed, call);
        });
    }

    /** The call with the roles that its caller has now. Throws a {@link Refusal} if they no longer allow the operation. */
    public static <Q> ApiCall<Q> confirmed(NodeAccess node, ApiCall<Q> call, AdminOperation operation) {
        return call.by(SettingsRoutes.confirm(node, call, operation));
    }

    /** The impact of a call, if the caller's roles cover it. */
    private <Q extends Record> Impact allowed(Route<Q, ?> route, ApiCall<Q> call) {
        AdminOperation operation = route.operation();
        Impact impact = route.assessor() instanceof Function<ApiCall<Q>, Impact> assessor
                ? assessor.apply(call)
                : Impact.of(operation, operation.staysInToken() ? SlotSet.of(Parameters.slot(call)) : SlotSet.ALL);
        impact.requireAllowed(call.caller());
        RequestTrace.noteTokens(impact.tokens());
        return impact;
    }

    private <Q extends Record, R> RouteResult<R> ask(Route<Q, R> route, Impact impact, int needed, ApiCall<Q> call) {
        RequestText text = RequestText.of(route, call.parameters(), call.request());
        ChangeSummary summary = route.describe(call);
        String described = text.with(summary, impact.tokens()).joined();
        // If its token is deleted, the request comes to concern all tokens, which takes the most room.
        if (text.with(summary, SlotSet.ALL).joined().length() > ApprovalLimits.MAX_TEXT_CHARS) {
            throw new Refusal(
                    ProblemKind.TOO_LARGE,
                    "A request that requires approval must not exceed " + ApprovalLimits.MAX_TEXT_CHARS
                            + " characters.");
        }
        ProposedChange change = new ProposedChange(call.caller().id(), route.operation(), needed, described);
        long receivedMillis = TimeOfDay.CLOCK.millis();
        char[] whole = text.whole();
        try {
            return Refusals.ofApprovals(node, approvals -> switch (status(approvals, change, whole, call.requestId())) {
                case ApprovalStatus.Pending(StoredRequest stored, Optional<StoredRequest> previous) -> {
                    if (route.operation().executesOnApproval()) {
                        approvals
                                .executor()
                                .register(
                                        stored,
                                        approved -> resultOf(() ->
                                                executeForRequester(approvals, route, call, receivedMillis, approved)));
                    }
                    yield new RouteResult.Pending<>(ApprovalViews.pending(route.operation(), stored, previous));
                }
                case ApprovalStatus.Started(StoredRequest stored) -> execute(approvals, route, call, summary, stored);
                case ApprovalStatus.AlreadyExecuted(StoredRequest stored) ->
                    throw Refusal.conflict("You already made this request (" + stored.id() + "). "
                            + ApprovalViews.describe(stored.request())
                            + " You can request the same change again "
                            + ApprovalService.RETRY_WINDOW.toMinutes() + " minutes after that time.");
                case ApprovalStatus.Refused(Fault fault) -> throw ApprovalResource.refused(fault);
            });
        } finally {
            Arrays.fill(whole, '\0');
        }
    }

    private static ApprovalStatus status(ApprovalService approvals, ProposedChange change, char[] whole, String run) {
        if (!COMPLETED.isBound()) {
            return approvals.ask(change, whole, run);
        }
        return approvals
                .repeat(COMPLETED.get(), change, whole, run)
                .orElseThrow(() -> Refusal.conflict(
                        "This differs from the approved request. Enter exactly the same values. If you did,"
                                + " its subject or its rule has changed since: request the change again."));
    }

    /** Checks the requester again, then executes their original call and audits it under their name. */
    private <Q extends Record, R> RouteResult<R> executeForRequester(
            ApprovalService approvals,
            Route<Q, R> route,
            ApiCall<Q> original,
            long receivedMillis,
            StoredRequest stored) {
        RouteAudit audit = new RouteAudit(approvals.trail());
        return Refusals.ofSignIn(node, signIn -> {
            Optional<Operator> requester = signIn.reauthorize(
                    original.caller().id(),
                    original.chain(),
                    receivedMillis,
                    it -> it.may(route.operation(), tokensOf(stored)));
            if (requester.isEmpty()) {
                Map<String, String> details = new TreeMap<>(original.parameters());
                details.put("approval", stored.id());
                audit.refused(route, original.withParameters(details), ProblemKind.NOT_ALLOWED);
                throw new Refusal(
                        ProblemKind.NOT_ALLOWED,
                        "The requester is signed out or locked, their certificate is no longer valid, or they no"
                                + " longer have the permission.");
            }
            return audit.handle(
                    route.handledBy(call -> claimAndExecute(route, call, unchanged(route, call, stored), stored)),
                    new ApiCall<>(
                            original.requestId(),
                            original.source(),
                            original.chain(),
                            requester,
                            original.parameters(),
                            original.request(),
                            System.nanoTime() + EXECUTION_TIMEOUT.toNanos()));
        });
    }

    /** Refuses a change that would now do something other than what its approvers were told. */
    private <Q extends Record> ChangeSummary unchanged(Route<Q, ?> route, ApiCall<Q> call, StoredRequest stored) {
        Impact impact = allowed(route, call);
        if (impact.approvals(node.local().approvalRules(), call.caller())
                        > stored.request().needed()
                || !tokensOf(stored).hasAll(impact.tokens())) {
            throw outdated("The change now needs more or other approvals. Request it again.");
        }
        ChangeSummary summary = route.describe(call);
        ChangeText now =
                RequestText.of(route, call.parameters(), call.request()).with(summary, tokensOf(stored));
        ChangeText approved = ChangeText.parse(stored.request().text());
        if (!now.request().equals(approved.request())
                || !now.basis().equals(approved.basis())
                || !(summary.mayBeReworded() || now.description().equals(approved.description()))) {
            throw outdated("What it refers to has changed, and it would now do this: " + now.description()
                    + ". Request it again.");
        }
        return summary;
    }

    private <Q extends Record, R> RouteResult<R> claimAndExecute(
            Route<Q, R> route, ApiCall<Q> call, ChangeSummary summary, StoredRequest stored) {
        return Refusals.ofApprovals(node, approvals -> {
            if (approvals.begin(stored, call.requestId()) instanceof CommandResult.Refused(Fault fault)) {
                throw ApprovalResource.refused(fault);
            }
            return execute(approvals, route, call, summary, stored);
        });
    }

    /**
     * Executes a claimed request. A refusal (4xx) has changed nothing, so the approval stays valid. After any other
     * failure the change may have been made, so the claim is never released.
     */
    private <Q extends Record, R> RouteResult<R> execute(
            ApprovalService approvals,
            Route<Q, R> route,
            ApiCall<Q> call,
            ChangeSummary summary,
            StoredRequest stored) {
        List<OperatorId> approvers = List.copyOf(stored.request().approvals().keySet());
        boolean mayUseKey = route.operation().effects().contains(Effect.USE)
                && approvers.size() >= node.local().approvalRules().forUse(tokensOf(stored));
        Optional<Approval> keyUse = Optional.of(new Approval(
                        stored.id(),
                        approvers.stream().map(OperatorId::toString).toList()))
                .filter(_ -> mayUseKey);
        RouteResult<R> result =
                route.handle(call.approvedAs(summary, stored.request().needed(), keyUse));
        if (!(result instanceof RouteResult.Refused<R>(Problem problem))) {
            approvals.finish(stored, call.requestId(), true);
        } else if (problem.status() < ProblemKind.DEFECT.httpStatus()) {
            approvals.finish(stored, call.requestId(), false);
        }
        return new RouteResult.Approved<>(result, stored.id(), approvers);
    }

    /** The tokens that the change concerned when it was requested. */
    static SlotSet tokensOf(StoredRequest stored) {
        return ChangeText.parse(stored.request().text()).tokens();
    }

    private static Refusal outdated(String why) {
        return Refusal.conflict(ApprovalViews.OUTDATED + why).because(Problem.Cause.APPROVAL_OUTDATED);
    }

    private static Result failed(Problem problem) {
        return new Result.Failed(problem.detail(), problem.is(Problem.Cause.APPROVAL_OUTDATED));
    }

    private static Result resultOf(Supplier<RouteResult<?>> execution) {
        try {
            return result(execution.get());
        } catch (Refusal refusal) {
            return failed(Refusals.problem(refusal));
        }
    }

    private static Result result(RouteResult<?> result) {
        return switch (result) {
            case RouteResult.Value<?>(Object value) ->
                new Result.Succeeded(ApiJson.MAPPER.valueToTree(value).toString());
            case RouteResult.Approved<?> approved -> result(approved.answer());
            case RouteResult.Refused<?>(Problem problem) -> failed(problem);
            case RouteResult.Pending<?> _ -> throw new IllegalStateException("an approved change cannot be pending");
        };
    }
}
