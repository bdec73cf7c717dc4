package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.upgrade.ClusterUpgrade;
import java.util.List;

/** Shows and upgrades the cluster. */
public final class ClusterResource {
    private final NodeAccess node;
    private final String clusterName;

    public ClusterResource(NodeAccess node, String clusterName) {
        this.node = node;
        this.clusterName = clusterName;
    }

    /** @param level the cluster's feature level after the upgrade */
    record Upgraded(int level) {}

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.CLUSTER_SHOW,
                        Nothing.class,
                        ClusterView.class,
                        call -> ServingNode.admin(node, this::view)),
                new Route<>(
                                AdminOperation.CLUSTER_UPGRADE,
                                Nothing.class,
                                Upgraded.class,
                                call -> node.upgrade()
                                        .map(ClusterResource::upgrade)
                                        .orElseGet(ServingNode::unavailable))
                        .describedAs(_ ->
                                "Enable the features of the new build: nodes can then no longer run an older build"));
    }

    private static RouteResult<Upgraded> upgrade(ClusterUpgrade upgrade) {
        return switch (upgrade.raise()) {
            case ClusterUpgrade.Outcome.Raised(int level) -> RouteResult.of(new Upgraded(level));
            case ClusterUpgrade.Outcome.Refused(String reason) -> RouteResult.refused(ProblemKind.CONFLICT, reason);
            case ClusterUpgrade.Outcome.Unavailable(String cause) ->
                RouteResult.refused(
                        ProblemKind.UNAVAILABLE,
                        "The upgrade failed: " + cause + ". Check the cluster level before you try again.");
        };
    }

    private RouteResult<ClusterView> view(AdminService admin) {
        return RouteResult.of(ClusterView.of(
                clusterName, admin.self(), admin.nodes(), node.alerts().active(), node.sealedNodes()));
    }
}
