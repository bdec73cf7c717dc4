package io.craton.hsm.ops.route;

import io.craton.hsm.auth.PermissionTable;
import io.craton.hsm.auth.approval.ChangeRequest;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.approvals.ApprovalService.StoredRequest;
import java.util.Optional;

/**
 * The response to a change that requires approval.
 *
 * @param approval the ID of the approval request
 * @param description what the change does, in words
 * @param needed the number of approvals required
 * @param given the number of approvals so far
 * @param until when the request expires
 * @param words the state and the next step, for people
 */
public record PendingApproval(String approval, String description, int needed, int given, String until, String words) {
    /** HTTP 202 Accepted: the change has not been made. */
    public static final int STATUS = 202;

    public static final String TITLE = "Approval required";

    /** @param before the most recent identical request that is outdated or has ended */
    public static PendingApproval of(AdminOperation operation, StoredRequest stored, Optional<StoredRequest> before) {
        ChangeRequest request = stored.request();
        int given = request.approvals().size();
        String until = OperatorEntry.time(request.untilMillis());
        return new PendingApproval(
                stored.id(),
                ApprovalEntry.description(request),
                request.needed(),
                given,
                until,
                "Request " + stored.id() + ": " + ApprovalEntry.description(request) + ". "
                        + ApprovalEntry.describe(request) + " It expires at " + until + ". "
                        + "Approvers need the roles approver and "
                        + PermissionTable.rolesWith(operation.permission().orElseThrow()) + ". "
                        + (operation.executesOnApproval()
                                ? "The last approval executes it."
                                : "After the last approval, repeat exactly the same request, or complete it under Approvals in the console.")
                        + before.map(ended -> " Your previous request for this change, " + ended.id() + ": "
                                        + (ended.request().isOpen(request.askedMillis())
                                                ? "Outdated, because what it refers to has changed."
                                                : ApprovalEntry.describe(ended.request())))
                                .orElse(""));
    }
}
