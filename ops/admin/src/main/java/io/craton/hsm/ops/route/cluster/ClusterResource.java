package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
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
                        _ -> view(ServingNode.admin(node))),
                new Route<>(
                                AdminOperation.CLUSTER_UPGRADE,
                                Nothing.class,
                                Upgraded.class,
                                _ -> upgrade(ServingNode.require(node.upgrade())))
                        .describedAs(_ ->
                                "Enable the features of the new build: nodes can then no longer run an older build"));
    }

    private static Upgraded upgrade(ClusterUpgrade upgrade) {
        return switch (upgrade.raise()) {
            case ClusterUpgrade.Outcome.Raised(int level) -> new Upgraded(level);
            case ClusterUpgrade.Outcome.Refused(String reason) -> throw Refusal.conflict(reason);
            case ClusterUpgrade.Outcome.Unavailable(String cause) ->
                throw new Refusal(
                        ProblemKind.UNAVAILABLE,
                        "The upgrade failed: " + cause + ". Check the cluster level before you try again.");
        };
    }

    private ClusterView view(AdminService admin) {
        return ClusterView.collect(clusterName, admin, node.alerts().active(), node.sealedNodes());
    }
}
