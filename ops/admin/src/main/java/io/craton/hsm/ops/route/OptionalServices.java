package io.craton.hsm.ops.route;

import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.function.Function;

/** Calls the sign-in or approval service, and returns status 503 if it is unavailable. */
public final class OptionalServices {
    private OptionalServices() {}

    public static <R> RouteResult<R> ofSignIn(NodeAccess node, Function<OperatorSignInService, RouteResult<R>> next) {
        try {
            return ServingNode.signIn(node, next);
        } catch (OperatorStateUnavailableException e) {
            return RouteResult.refused(ProblemKind.UNAVAILABLE, "Sign-in is unavailable: " + e.getMessage() + ".");
        }
    }

    public static <R> RouteResult<R> ofApprovals(NodeAccess node, Function<ApprovalService, RouteResult<R>> next) {
        try {
            return node.approvals().map(next).orElseGet(ServingNode::unavailable);
        } catch (OperatorStateUnavailableException e) {
            return RouteResult.refused(ProblemKind.UNAVAILABLE, "Approvals are unavailable: " + e.getMessage() + ".");
        }
    }
}
