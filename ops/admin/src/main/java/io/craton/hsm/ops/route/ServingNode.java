package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.core.hsm.HsmService;
import io.craton.hsm.ops.operators.OperatorSignInService;
import java.util.Optional;

/** The services of the node. Each method throws a {@link Refusal} while the node starts or rejoins the cluster. */
public final class ServingNode {
    private ServingNode() {}

    public static AdminService admin(NodeAccess node) {
        return require(node.admin());
    }

    public static HsmService hsm(NodeAccess node) {
        return require(node.hsm());
    }

    public static OperatorSignInService signIn(NodeAccess node) {
        return require(node.operators());
    }

    public static <T> T require(Optional<T> service) {
        return service.orElseThrow(ServingNode::starting);
    }

    public static Refusal starting() {
        return new Refusal(
                        ProblemKind.UNAVAILABLE,
                        "This node is starting or joining the cluster. Try again when it serves, or use another node.")
                .because(Problem.Cause.NODE_STARTING);
    }
}
