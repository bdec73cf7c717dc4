package io.craton.hsm.ops.route;

import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.function.Function;

/** Calls the sign-in or approval service, and throws a {@link Refusal} if it is unavailable. */
public final class OptionalServices {
    private OptionalServices() {}

    /** The refusal for a replicated state that could not be read or changed. */
    public static Refusal failed(Exception cause) {
        return new Refusal(ProblemKind.UNAVAILABLE, "The request failed: " + cause.getMessage() + ".");
    }

    public static <R> R ofSignIn(NodeAccess node, Function<OperatorSignInService, R> next) {
        try {
            return next.apply(ServingNode.signIn(node));
        } catch (OperatorStateUnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Sign-in is unavailable: " + e.getMessage() + ".");
        }
    }

    public static <R> R ofApprovals(NodeAccess node, Function<ApprovalService, R> next) {
        try {
            return next.apply(ServingNode.require(node.approvals()));
        } catch (OperatorStateUnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Approvals are unavailable: " + e.getMessage() + ".");
        }
    }
}
