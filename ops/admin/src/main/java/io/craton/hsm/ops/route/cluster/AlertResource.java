package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.ops.api.cluster.AlertView;
import io.craton.hsm.ops.api.cluster.ClusterApi;
import io.craton.hsm.ops.api.cluster.ClusterApi.Alerts;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.List;

/** Lists the active alerts. Answers from memory, so it also works without a quorum. */
public final class AlertResource {

    private final NodeAccess node;
    private final String self;

    public AlertResource(NodeAccess node, String self) {
        this.node = node;
        this.self = self;
    }

    public List<Route<?, ?>> routes() {
        return List.of(Route.of(ClusterApi.ALERTS, _ -> list()));
    }

    private Alerts list() {
        List<AlertView> alerts = node.local().alerts().active().stream()
                .map(ClusterViews::alertWithLabels)
                .toList();
        return new Alerts(
                self,
                alerts.isEmpty() ? AlertView.Severity.NONE : alerts.getFirst().severity(),
                alerts);
    }
}
