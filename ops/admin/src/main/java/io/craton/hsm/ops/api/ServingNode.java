package io.craton.hsm.ops.api;

import io.craton.hsm.actors.HsmService;
import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.function.Function;

/** Calls a service of the node, or returns status 503 while the node starts or rejoins the cluster. */
final class ServingNode {
    private ServingNode() {}

    static <R> RouteResult<R> admin(NodeAccess node, Function<AdminService, RouteResult<R>> next) {
        return node.admin().map(next).orElseGet(ServingNode::unavailable);
    }

    static <R> RouteResult<R> hsm(NodeAccess node, Function<HsmService, RouteResult<R>> next) {
        return node.hsm().map(next).orElseGet(ServingNode::unavailable);
    }

    static <R> RouteResult<R> signIn(NodeAccess node, Function<OperatorSignInService, RouteResult<R>> next) {
        return node.operators().map(next).orElseGet(ServingNode::unavailable);
    }

    static <R> RouteResult<R> unavailable() {
        return RouteResult.refused(
                ProblemKind.UNAVAILABLE,
                "This node is starting or joining the cluster. Try again when it serves, or use another node.");
    }
}
