package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.CommandResult;
import io.craton.hsm.auth.Operator;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.approval.ApprovalCommand.Fault;
import io.craton.hsm.auth.approval.ApprovalEvent;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.audit.RequestTrace;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.operator.ApprovalApi;
import io.craton.hsm.ops.api.operator.ApprovalApi.Approvals;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.approvals.ApprovalExecutor.Result;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Refusals;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Optional;

/** Approval requests. An operator sees their own requests and those for changes that they could make themselves. */
public final class ApprovalResource {

    /** Approves or denies a request. */
    @FunctionalInterface
    private interface Vote {
        CommandResult<ApprovalEvent, Fault> cast(ApprovalService approvals, String id, OperatorId by);
    }

    private static final Result NO_RESULT = new Result.Failed(
            "The node that received the request has not reported success. Show the request on that node for details.");

    private final NodeAccess node;

    public ApprovalResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(ApprovalApi.LIST, this::list).keptToOwnTokens(),
                Route.of(
                                ApprovalApi.SHOW,
                                call -> Refusals.ofApprovals(
                                        node, approvals -> entry(approvals, visible(approvals, call))))
                        .keptToOwnTokens(),
                vote(ApprovalApi.APPROVE, ApprovalService::approve),
                vote(ApprovalApi.DENY, ApprovalService::deny));
    }

    private Route<Empty, ApprovalEntry> vote(Endpoint<Empty, ApprovalEntry> endpoint, Vote vote) {
        return Route.of(
                        endpoint,
                        call -> Refusals.ofApprovals(node, approvals -> {
                            StoredRequest stored = visible(approvals, call);
                            RequestTrace.noteTokens(ApprovalGate.tokensOf(stored));
                            if (endpoint.equals(ApprovalApi.APPROVE) && concerns(stored, call.caller())) {
                                throw new Refusal(
                                        ProblemKind.NOT_ALLOWED,
                                        "You cannot approve a change to your own access: it concerns you, your sign-in"
                                                + " provider, or a group that you may be in.");
                            }
                            return cast(approvals, stored, call, vote);
                        }))
                .keptToOwnTokens();
    }

    private boolean concerns(StoredRequest stored, Operator approver) {
        CertificateDuties duties = CertificateDuties.of(node.local().operatorSettings());
        return SeparationOfDuties.concerns(duties, stored.request(), approver);
    }

    private Approvals list(ApiCall<Empty> call) {
        Operator caller = call.caller();
        return Refusals.ofApprovals(node, approvals -> {
            List<StoredRequest> visible = approvals.list().stream()
                    .filter(stored -> hasPermission(caller, stored) || isRequester(caller, stored))
                    .toList();
            return new Approvals(
                    visible.stream()
                            .map(stored -> entry(approvals, stored, visible))
                            .toList(),
                    visible.stream()
                            .filter(stored -> mayApprove(caller, stored))
                            .map(StoredRequest::id)
                            .toList());
        });
    }

    private boolean mayApprove(Operator operator, StoredRequest stored) {
        return mayVote(operator, stored)
                && stored.request().awaits(operator.id(), TimeOfDay.CLOCK.millis())
                && !concerns(stored, operator);
    }

    /** A request that the caller may not see is reported as not found. */
    private static StoredRequest visible(ApprovalService approvals, ApiCall<Empty> call) {
        return approvals
                .find(call.parameter("approval"))
                .filter(stored -> hasPermission(call.caller(), stored) || isRequester(call.caller(), stored))
                .orElseThrow(() -> refused(Fault.UNKNOWN));
    }

    private static boolean isRequester(Operator operator, StoredRequest stored) {
        return stored.request().requester().equals(operator.id());
    }

    private static boolean hasPermission(Operator operator, StoredRequest stored) {
        return AdminOperation.named(stored.request().operation())
                .filter(operation -> operator.may(operation, ApprovalGate.tokensOf(stored)))
                .isPresent();
    }

    private static boolean mayVote(Operator operator, StoredRequest stored) {
        return hasPermission(operator, stored)
                && operator.may(AdminOperation.APPROVAL_APPROVE, ApprovalGate.tokensOf(stored));
    }

    private static ApprovalEntry cast(ApprovalService approvals, StoredRequest stored, ApiCall<Empty> call, Vote vote) {
        if (!mayVote(call.caller(), stored)) {
            throw new Refusal(
                    ProblemKind.NOT_ALLOWED,
                    "Permission denied: you need the role approver and the permission for the requested change, in the"
                            + " tokens that it concerns.");
        }
        if (vote.cast(approvals, stored.id(), call.caller().id()) instanceof CommandResult.Refused(Fault fault)) {
            throw refused(fault);
        }
        StoredRequest voted = approvals.find(stored.id()).orElseThrow(() -> refused(Fault.UNKNOWN));
        return isDue(voted.request()) ? execute(approvals, voted, call.deadlineNanos()) : entry(approvals, voted);
    }

    /** Whether the request has all its approvals and should now be executed without the requester. */
    private static boolean isDue(ChangeRequest request) {
        return request.isApproved()
                && !(request.progress() instanceof ChangeRequest.Progress.Denied)
                && AdminOperation.named(request.operation())
                        .filter(AdminOperation::executesOnApproval)
                        .isPresent();
    }

    private static ApprovalEntry execute(ApprovalService approvals, StoredRequest approved, long deadlineNanos) {
        approvals.executor().executeOrAwait(approved, deadlineNanos);
        // The result comes first: the state that is read after it is at least as new.
        Result result = approvals.executor().result(approved.id()).orElse(NO_RESULT);
        return ApprovalViews.entry(approvals.find(approved.id()).orElse(approved), Optional.of(result));
    }

    private static ApprovalEntry entry(ApprovalService approvals, StoredRequest stored) {
        return entry(approvals, stored, isWaitingForRequester(stored) ? approvals.list() : List.of());
    }

    private static ApprovalEntry entry(ApprovalService approvals, StoredRequest stored, List<StoredRequest> all) {
        Optional<Result> replaced = all.stream()
                .filter(later -> isWaitingForRequester(stored) && replaces(later.request(), stored.request()))
                .findFirst()
                .map(later -> new Result.Failed(
                        ApprovalViews.OUTDATED + "What it refers to has changed; see request " + later.id() + ".",
                        true));
        return ApprovalViews.entry(
                stored, replaced.or(() -> approvals.executor().result(stored.id())));
    }

    private static boolean isWaitingForRequester(StoredRequest stored) {
        return stored.request().access().isEmpty()
                && stored.request().isApproved()
                && stored.request().isOpen(TimeOfDay.CLOCK.millis());
    }

    /** Whether the same request was made again, and had other consequences by then. */
    private static boolean replaces(ChangeRequest later, ChangeRequest earlier) {
        return later.askedMillis() >= earlier.askedMillis()
                && later.requester().equals(earlier.requester())
                && !later.text().equals(earlier.text())
                && ChangeText.parse(later.text())
                        .request()
                        .equals(ChangeText.parse(earlier.text()).request());
    }

    static Refusal refused(Fault fault) {
        return switch (fault) {
            case UNKNOWN ->
                Parameters.noSuch(
                        "approval request, or you are not allowed to see it: you need a role that allows the change"
                                + " itself");
            case ENDED ->
                Refusal.conflict("The request is closed: it was started, used up or denied, or it has expired.");
            case OWN_REQUEST -> new Refusal(ProblemKind.NOT_ALLOWED, "You cannot approve your own request.");
            case NOT_APPROVED, NO_WITNESS -> Refusal.conflict("The request does not have enough approvals.");
            case DUPLICATE -> Refusal.conflict("The request ID is already in use. Try again.");
            case FULL ->
                new Refusal(
                        ProblemKind.FULL,
                        "Too many requests are waiting for approval. Requests expire after 24 hours.");
        };
    }
}
