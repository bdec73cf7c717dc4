package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.core.Printable;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.access.AccessRequest;
import io.craton.hsm.core.access.AccessTerms;
import io.craton.hsm.core.access.Right;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.mechanism.Mechanism;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.api.PeriodText;
import io.craton.hsm.ops.api.operator.ApprovalEntry;
import io.craton.hsm.ops.api.operator.ApprovalEntry.State;
import io.craton.hsm.ops.api.operator.ApprovalEntry.Vote;
import io.craton.hsm.ops.api.operator.PendingApproval;
import io.craton.hsm.ops.approvals.ApprovalExecutor.Result;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import io.craton.hsm.ops.route.Periods;
import io.craton.hsm.ops.route.RequestText;
import java.time.Instant;
import java.util.Optional;

/** Converts stored approval requests to the records of the API. */
public final class ApprovalViews {
    /** Begins the failure of a request that repeating it cannot execute. */
    static final String OUTDATED = "The request is outdated and needs a new approval. ";

    private ApprovalViews() {}

    /** For a request that this node does not execute. */
    public static ApprovalEntry entry(StoredRequest stored) {
        return entry(stored, Optional.empty());
    }

    /** @param result of the attempt to execute it after the last approval, if known */
    static ApprovalEntry entry(StoredRequest stored, Optional<Result> result) {
        ChangeRequest request = stored.request();
        String response = result.orElse(null) instanceof Result.Succeeded(String json) ? json : null;
        boolean unfinished =
                request.progress() instanceof Progress.Open || request.progress() instanceof Progress.Begun;
        String failure =
                unfinished && result.orElse(null) instanceof Result.Failed(String reason, boolean _) ? reason : null;
        boolean outdated = failure != null && result.orElse(null) instanceof Result.Failed it && it.isOutdated();
        String text = ChangeText.parse(request.text()).request();
        return new ApprovalEntry(
                stored.id(),
                request.requester().toString(),
                request.operation(),
                stored.description(),
                request.access().map(ApprovalViews::access).orElse(null),
                text,
                RequestText.fieldsIn(text),
                request.needed(),
                request.approvals().entrySet().stream()
                        .map(vote -> new Vote(vote.getKey().toString(), Periods.instant(vote.getValue())))
                        .toList(),
                Periods.instant(request.askedMillis()),
                Periods.instant(request.untilMillis()),
                request.isOpen(TimeOfDay.CLOCK.millis()),
                outdated ? State.OUTDATED : state(request),
                response,
                failure,
                outdated
                        ? "Not executed. " + failure
                        : describe(request) + (failure == null ? "" : " Reason: " + failure));
    }

    private static ApprovalEntry.KeyAccess access(ChangeRequest.Access access) {
        AccessRequest request = access.request();
        AccessTerms terms = request.terms();
        return new ApprovalEntry.KeyAccess(
                request.application(),
                request.keyName(),
                Long.toUnsignedString(request.key().value()),
                terms.rights().stream().map(Right::text).toList(),
                terms.mechanism().map(Mechanism::name).orElse(null),
                terms.digests(),
                terms.uses(),
                access.used(),
                PeriodText.of(terms.periodMillis()),
                request.origin().interfaceName(),
                Printable.of(request.origin().credential()),
                Printable.of(request.origin().source()),
                terms.reason());
    }

    private static State state(ChangeRequest request) {
        if (request.access().isPresent()) {
            return switch (request.accessState(TimeOfDay.CLOCK.millis())) {
                case PENDING -> State.PENDING;
                case ACTIVE -> State.ACTIVE;
                case USED -> State.USED;
                case DENIED -> State.DENIED;
                case EXPIRED -> State.EXPIRED;
            };
        }
        return switch (request.progress()) {
            case Progress.Open _ -> request.isApproved() ? State.APPROVED : State.PENDING;
            case Progress.Begun _ -> State.STARTED;
            case Progress.CarriedOut _ -> State.EXECUTED;
            case Progress.Denied _ -> State.DENIED;
            case Progress.Expired _ -> State.EXPIRED;
        };
    }

    /** The state of the request, in one or two sentences. */
    static String describe(ChangeRequest request) {
        if (request.subject() instanceof ChangeRequest.Access access && request.isApproved()) {
            return describeRight(request, access);
        }
        int missing = request.needed() - request.approvals().size();
        return switch (request.progress()) {
            case Progress.Open _ ->
                request.isApproved()
                        ? "Approved, but not executed yet. To execute it, "
                                + Wording.operator(request.requester().toString())
                                + " can repeat the request."
                        : "Waiting for " + missing + (missing == 1 ? " more approval." : " more approvals.");
            case Progress.Denied(var by, long atMillis) ->
                "Denied by " + Wording.operator(by.toString()) + " at " + Periods.instant(atMillis) + ".";
            case Progress.Expired _ -> "Expired.";
            case Progress.Begun(String run, long atMillis) ->
                "Started at " + Periods.instant(atMillis) + " and may have been executed; see request " + run
                        + " in the audit log.";
            case Progress.CarriedOut(String run, long atMillis) ->
                "Executed at " + Periods.instant(atMillis) + " (audit request ID " + run + ").";
        };
    }

    private static String describeRight(ChangeRequest request, ChangeRequest.Access access) {
        String used =
                access.used() + " of " + Wording.count(access.request().terms().uses(), "use");
        if (request.progress() instanceof Progress.Denied(var by, long atMillis)) {
            return "Ended by " + Wording.operator(by.toString()) + " at " + Periods.instant(atMillis) + ", after "
                    + used + ".";
        }
        if (request.isRight(TimeOfDay.CLOCK.millis())) {
            return "In force until " + Periods.instant(request.untilMillis()) + "; " + used + " so far.";
        }
        return (access.usesLeft() == 0 ? "Used up, after " : "Expired, after ") + used + ".";
    }

    /** @param before the most recent identical request that is outdated or has ended */
    static PendingApproval pending(AdminOperation operation, StoredRequest stored, Optional<StoredRequest> before) {
        ChangeRequest request = stored.request();
        int given = request.approvals().size();
        Instant until = Periods.instant(request.untilMillis());
        return new PendingApproval(
                stored.id(),
                stored.description(),
                request.needed(),
                given,
                until,
                "Request " + stored.id() + ": " + stored.description() + ". "
                        + describe(request) + " It expires at " + until + ". "
                        + "Approvers need the roles approver and "
                        + PermissionTable.rolesWith(operation.permission().orElseThrow()) + ". "
                        + (operation.executesOnApproval()
                                ? "The last approval executes it."
                                : "After the last approval, repeat exactly the same request, or complete it under Approvals in the console.")
                        + before.map(ended -> " Your previous request for this change, " + ended.id() + ": "
                                        + (ended.request().isOpen(request.askedMillis())
                                                ? "Outdated, because what it refers to has changed."
                                                : describe(ended.request())))
                                .orElse(""));
    }
}
