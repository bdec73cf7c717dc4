package io.craton.hsm.ops.route;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.api.operator.PendingApproval;
import java.util.List;

/**
 * How a call ended, as {@link Route#handle} tells the approval check, the audit log and the dispatcher. Handlers do not
 * use it: they return their response, or throw a {@link Refusal}.
 */
public sealed interface RouteResult<R> {
    record Value<R>(R value) implements RouteResult<R> {}

    record Refused<R>(Problem problem) implements RouteResult<R> {}

    /** The change requires approval and has not been made. */
    record Pending<R>(PendingApproval approval) implements RouteResult<R> {}

    /**
     * The result of an approved change.
     *
     * @param approval the ID of the approval request
     * @param by the approvers
     */
    record Approved<R>(RouteResult<R> answer, String approval, List<OperatorId> by) implements RouteResult<R> {}
}
