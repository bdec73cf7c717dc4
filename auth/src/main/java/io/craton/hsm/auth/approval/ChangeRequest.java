package io.craton.hsm.auth.approval;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.secret.PasswordVerifier;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A requested change that other operators must approve.
 *
 * @param requester the operator who requested the change, and on whose behalf it is executed
 * @param operation the name of the change in the audit logs
 * @param text what approvers see; a {@link ChangeText}
 * @param whole verifier of the complete request, including secrets; hashed like a password, because its only unknown
 *     part may be a PIN
 * @param needed number of required approvals, 1 to {@value ApprovalLimits#MAX_APPROVERS}
 * @param approvals the approvers and the times of their approvals
 */
public record ChangeRequest(
        OperatorId requester,
        String operation,
        String text,
        PasswordVerifier whole,
        int needed,
        long askedMillis,
        PSortedMap<OperatorId, Long> approvals,
        Progress progress) {

    /** The status of the request. */
    public sealed interface Progress {
        /** Waiting for approvals or for execution. */
        enum Open implements Progress {
            OPEN
        }

        record Denied(OperatorId by, long atMillis) implements Progress {}

        enum Expired implements Progress {
            EXPIRED
        }

        /**
         * A node has started to execute the change. If this status remains, the node stopped or was disconnected, and
         * the outcome is unknown.
         *
         * @param run identifies this attempt
         */
        record Begun(String run, long atMillis) implements Progress {}

        record CarriedOut(String run, long atMillis) implements Progress {}
    }

    /** A new request without approvals. */
    public static ChangeRequest asked(
            OperatorId requester, String operation, String text, PasswordVerifier whole, int needed, long atMillis) {
        return new ChangeRequest(
                requester, operation, text, whole, needed, atMillis, TreePMap.empty(), Progress.Open.OPEN);
    }

    public long untilMillis() {
        return askedMillis + ApprovalLimits.OPEN_MILLIS;
    }

    public boolean isOpen(long atMillis) {
        return progress == Progress.Open.OPEN && atMillis < untilMillis();
    }

    /** Whether an approval of this operator would count. */
    public boolean awaits(OperatorId operator, long atMillis) {
        return isOpen(atMillis) && !isApproved() && !isRequestedBy(operator) && !isApprovedBy(operator);
    }

    public boolean isApproved() {
        return approvals.size() >= needed;
    }

    /** Whether {@code operator} has approved the request, through any provider. */
    boolean isApprovedBy(OperatorId operator) {
        return approvals.keySet().stream().anyMatch(approver -> approver.isSamePerson(operator));
    }

    boolean isRequestedBy(OperatorId operator) {
        return requester.isSamePerson(operator);
    }

    ChangeRequest approvedBy(OperatorId operator, long atMillis) {
        return new ChangeRequest(
                requester, operation, text, whole, needed, askedMillis, approvals.plus(operator, atMillis), progress);
    }

    ChangeRequest with(ChangeText next) {
        return new ChangeRequest(requester, operation, next.joined(), whole, needed, askedMillis, approvals, progress);
    }

    ChangeRequest with(Progress next) {
        return new ChangeRequest(requester, operation, text, whole, needed, askedMillis, approvals, next);
    }
}
