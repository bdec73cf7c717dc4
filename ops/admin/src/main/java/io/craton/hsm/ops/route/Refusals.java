package io.craton.hsm.ops.route;

import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Reason;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.keys.FaultText;
import io.craton.hsm.ops.api.Problem;
import io.craton.hsm.ops.approvals.ApprovalService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.function.Function;

/** The refusals that many routes share, and their form in a response. */
public final class Refusals {
    private Refusals() {}

    public static Refusal starting() {
        return new Refusal(
                        ProblemKind.UNAVAILABLE,
                        "This node is starting or joining the cluster. Try again when it serves, or use another node.")
                .because(Problem.Cause.NODE_STARTING);
    }

    /** The refusal for a replicated state that could not be read or changed. */
    public static Refusal failed(Exception cause) {
        return new Refusal(ProblemKind.UNAVAILABLE, "The request failed: " + cause.getMessage() + ".");
    }

    /** Calls the sign-in service, and refuses if its state is unavailable. */
    public static <R> R ofSignIn(NodeAccess node, Function<OperatorSignInService, R> next) {
        try {
            return next.apply(node.serving().signIn());
        } catch (OperatorStateUnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Sign-in is unavailable: " + e.getMessage() + ".");
        }
    }

    /** Calls the approval service, and refuses if its state is unavailable. */
    public static <R> R ofApprovals(NodeAccess node, Function<ApprovalService, R> next) {
        try {
            return next.apply(node.serving().approvals());
        } catch (OperatorStateUnavailableException e) {
            throw new Refusal(ProblemKind.UNAVAILABLE, "Approvals are unavailable: " + e.getMessage() + ".");
        }
    }

    /** The response for a refusal. */
    public static Problem problem(Refusal refusal) {
        ProblemKind kind = refusal.kind();
        return new Problem(
                kind.urn(),
                kind.title(),
                kind.httpStatus(),
                FaultText.of(refusal),
                null,
                refusal.fault().map(Fault::name).orElse(null),
                refusal.reason().map(Reason::wireName).orElse(null));
    }
}
