package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import java.util.List;

/** Lists the mechanisms with their usage statistics. */
public final class MechanismResource {
    private final NodeAccess node;

    public MechanismResource(NodeAccess node) {
        this.node = node;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(
                AdminOperation.MECHANISM_LIST,
                Nothing.class,
                MechanismView.class,
                _ -> MechanismView.of(ServingNode.admin(node).lastKnown())));
    }
}
