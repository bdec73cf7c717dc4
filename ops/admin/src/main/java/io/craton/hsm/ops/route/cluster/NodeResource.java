package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.DrainAnswer;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.cluster.ClusterView;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.DrainRequest;
import io.craton.hsm.ops.api.cluster.NodeApi.LeaderRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Route;
import java.time.Duration;
import java.util.List;

/** Shows and drains nodes, and transfers leadership. */
public final class NodeResource {
    /** Draining and leadership transfer take at most one election. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final NodeAccess access;
    private final String clusterName;

    public NodeResource(NodeAccess access, String clusterName) {
        this.access = access;
        this.clusterName = clusterName;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(NodeApi.SHOW, call -> node(access.serving().admin(), call)),
                Route.of(NodeApi.DRAIN, this::drain)
                        .describedAs(call -> (call.request().draining() ? "Drain node " : "Stop draining node ")
                                + Wording.quote(call.parameter("node"))),
                Route.of(NodeApi.TRANSFER_LEADERSHIP, this::lead)
                        .describedAs(call -> "Make node "
                                + Wording.quote(call.request().node()) + " the leader of group "
                                + Wording.quote(call.parameter("group"))));
    }

    private ClusterView.Node node(AdminService admin, ApiCall<Empty> call) {
        return ClusterViews.collect(clusterName, admin, List.of(), access.sealedNodes()).nodes().stream()
                .filter(node -> node.name().equals(call.parameter("node")))
                .findFirst()
                .orElseThrow(() -> Parameters.noSuch("node"));
    }

    private Empty drain(ApiCall<DrainRequest> call) {
        AdminService admin = access.serving().admin();
        return switch (admin.drain(call.parameter("node"), call.request().draining(), DEADLINE)) {
            case DrainAnswer.Done _ -> new Empty();
            case DrainAnswer.NoSuchNode _ -> throw Parameters.noSuch("node");
            case DrainAnswer.Refused(String words) -> throw Refusal.conflict(words + ".");
            case DrainAnswer.Failed(Fault fault) -> throw timedOut(fault);
        };
    }

    private Empty lead(ApiCall<LeaderRequest> call) {
        AdminService admin = access.serving().admin();
        if (admin.transferLeadership(call.parameter("group"), call.request().node(), DEADLINE)
                instanceof Outcome.Refused<Outcome.Unit> refused) {
            throw switch (refused.fault()) {
                case ARGUMENTS_BAD -> Parameters.noSuch("group or node");
                case ACTION_PROHIBITED ->
                    Refusal.conflict(
                            "The target node is draining or not responding, or a transfer is already in progress.");
                default -> timedOut(refused.fault());
            };
        }
        return new Empty();
    }

    private static Refusal timedOut(Fault fault) {
        return Refusal.of(
                fault, "The node did not complete the operation in time. Check the cluster's status, and try again.");
    }
}
