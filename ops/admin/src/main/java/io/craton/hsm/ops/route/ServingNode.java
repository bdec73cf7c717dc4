package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.function.Function;

/** Calls a service of the node, or returns status 503 while the node starts or rejoins the cluster. */
public final class ServingNode {
    private ServingNode() {}

    public static <R> RouteResult<R> admin(NodeAccess node, Function<AdminService, RouteResult<R>> next) {
        return node.admin().map(next).orElseGet(ServingNode::unavailable);
    }

    public static <R> RouteResult<R> hsm(NodeAccess node, Function<HsmService, RouteResult<R>> next) {
        return node.hsm().map(next).orElseGet(ServingNode::unavailable);
    }

    public static <R> RouteResult<R> signIn(NodeAccess node, Function<OperatorSignInService, RouteResult<R>> next) {
        return node.operators().map(next).orElseGet(ServingNode::unavailable);
    }

    public static <R> RouteResult<R> unavailable() {
        return new RouteResult.Refused<>(Problem.of(starting()));
    }

    public static Refusal starting() {
        return new Refusal(
                ProblemKind.UNAVAILABLE,
                "This node is starting or joining the cluster. Try again when it serves, or use another node.");
    }
}
