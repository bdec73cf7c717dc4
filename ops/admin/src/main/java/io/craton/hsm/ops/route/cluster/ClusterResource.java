package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.Upgraded;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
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

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(ClusterApi.SHOW, _ -> view(node.serving().admin())),
                Route.of(ClusterApi.UPGRADE, _ -> upgrade(node.serving().upgrade()))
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
        return ClusterViews.collect(clusterName, admin, node.local().alerts().active(), node.sealedNodes());
    }
}
