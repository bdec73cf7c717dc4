package io.craton.hsm.ops.route;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.auth.approval.ChangeRequest.Progress;
import io.craton.hsm.auth.approval.ChangeText;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.time.TimeOfDay;
import io.craton.hsm.ops.approvals.ApprovalExecutor.Result;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An approval request as the API shows it.
 *
 * @param operator the requester
 * @param operation the ID of the operation
 * @param description what the change does, in words
 * @param request the request without its secrets
 * @param needed the number of approvals required
 * @param until when the request expires
 * @param open whether it can be approved or denied
 * @param state {@code pending}, {@code approved} (but not executed), {@code outdated} (this node found that the
 *     approvals no longer apply), {@code started} (running, or the result is unknown), {@code executed}, {@code denied}
 *     or {@code expired}
 * @param response of the executed operation, as JSON; only the node that executed it has this
 * @param failure why an approved change was not executed, as far as this node knows
 * @param words the state and the failure, for people
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ApprovalEntry(
        String approval,
        String operator,
        String operation,
        String description,
        String request,
        int needed,
        List<Vote> approvedBy,
        String askedAt,
        String until,
        boolean open,
        String state,
        @Nullable String response,
        @Nullable String failure,
        String words) {
    /** Begins the failure of a request that repeating it cannot execute. */
    public static final String OUTDATED = "The request is outdated and needs a new approval. ";

    record Vote(String operator, String at) {}

    /** @param result of the attempt to execute it after the last approval, if known */
    public static ApprovalEntry of(StoredRequest stored, Optional<Result> result) {
        ChangeRequest request = stored.request();
        String response = result.orElse(null) instanceof Result.Succeeded(String json) ? json : null;
        boolean unfinished =
                request.progress() instanceof Progress.Open || request.progress() instanceof Progress.Begun;
        String failure =
                unfinished && result.orElse(null) instanceof Result.Failed(String reason, boolean _) ? reason : null;
        boolean outdated = failure != null && result.orElse(null) instanceof Result.Failed it && it.isOutdated();
        return new ApprovalEntry(
                stored.id(),
                request.requester().toString(),
                request.operation(),
                description(request),
                ChangeText.parse(request.text()).request(),
                request.needed(),
                request.approvals().entrySet().stream()
                        .map(vote -> new Vote(vote.getKey().toString(), OperatorEntry.time(vote.getValue())))
                        .toList(),
                OperatorEntry.time(request.askedMillis()),
                OperatorEntry.time(request.untilMillis()),
                request.isOpen(TimeOfDay.CLOCK.millis()),
                outdated ? "outdated" : state(request),
                response,
                failure,
                outdated
                        ? "Not executed. " + failure
                        : describe(request) + (failure == null ? "" : " Reason: " + failure));
    }

    static String description(ChangeRequest request) {
        return ChangeText.parse(request.text()).description();
    }

    private static String state(ChangeRequest request) {
        return switch (request.progress()) {
            case Progress.Open _ -> request.isApproved() ? "approved" : "pending";
            case Progress.Begun _ -> "started";
            case Progress.CarriedOut _ -> "executed";
            case Progress.Denied _ -> "denied";
            case Progress.Expired _ -> "expired";
        };
    }

    /** The state of the request, in one or two sentences. */
    public static String describe(ChangeRequest request) {
        int missing = request.needed() - request.approvals().size();
        return switch (request.progress()) {
            case Progress.Open _ ->
                request.isApproved()
                        ? "Approved, but not executed yet. To execute it, "
                                + Wording.operator(request.requester().toString())
                                + " can repeat the request."
                        : "Waiting for " + missing + (missing == 1 ? " more approval." : " more approvals.");
            case Progress.Denied(var by, long atMillis) ->
                "Denied by " + Wording.operator(by.toString()) + " at " + OperatorEntry.time(atMillis) + ".";
            case Progress.Expired _ -> "Expired.";
            case Progress.Begun(String run, long atMillis) ->
                "Started at " + OperatorEntry.time(atMillis) + " and may have been executed; see request " + run
                        + " in the audit log.";
            case Progress.CarriedOut(String run, long atMillis) ->
                "Executed at " + OperatorEntry.time(atMillis) + " (audit request ID " + run + ").";
        };
    }
}
