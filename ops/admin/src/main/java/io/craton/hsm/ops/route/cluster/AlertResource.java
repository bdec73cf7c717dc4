package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.Nothing;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.List;

/** Lists the active alerts. Answers from memory, so it also works without a quorum. */
public final class AlertResource {
    /**
     * @param severity that of the most severe alert, or {@code none}
     * @param alerts the most severe first
     */
    record Alerts(String answeredBy, String severity, List<AlertView> alerts) {}

    private final NodeAccess node;
    private final String self;

    public AlertResource(NodeAccess node, String self) {
        this.node = node;
        this.self = self;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new Route<>(AdminOperation.ALERT_LIST, Nothing.class, Alerts.class, _ -> list()));
    }

    private Alerts list() {
        List<AlertView> alerts =
                node.alerts().active().stream().map(AlertView::withLabels).toList();
        return new Alerts(self, alerts.isEmpty() ? "none" : alerts.getFirst().severity(), alerts);
    }
}
