package io.craton.hsm.ops.api.operator;

import java.time.Instant;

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
public record PendingApproval(String approval, String description, int needed, int given, Instant until, String words) {
    /** HTTP 202 Accepted: the change has not been made. */
    public static final int STATUS = 202;

    public static final String TITLE = "Approval required";
}
