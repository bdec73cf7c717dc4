package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.DrainAnswer;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.Fault;
import io.craton.hsm.core.fault.Outcome;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.ChangeSummary;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Parameters;
import io.craton.hsm.ops.route.Problem;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.Route.Done;
import io.craton.hsm.ops.route.Route.Nothing;
import io.craton.hsm.ops.route.RouteResult;
import io.craton.hsm.ops.route.ServingNode;
import java.time.Duration;
import java.util.List;

/** Shows and drains nodes, and transfers leadership. */
public final class NodeResource {
    /** Draining and leadership transfer take at most one election. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    record DrainRequest(Boolean draining) implements Route.OnRecord {}

    record LeaderRequest(String node) implements Route.OnRecord {}

    private final NodeAccess access;
    private final String clusterName;

    public NodeResource(NodeAccess access, String clusterName) {
        this.access = access;
        this.clusterName = clusterName;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                        AdminOperation.NODE_SHOW,
                        Nothing.class,
                        ClusterView.Node.class,
                        call -> ServingNode.admin(access, admin -> node(admin, call))),
                new Route<>(
                                AdminOperation.NODE_DRAIN,
                                DrainRequest.class,
                                Done.class,
                                call -> ServingNode.admin(access, admin -> drain(admin, call)))
                        .describedAs(call -> (call.request().draining() ? "Drain node " : "Stop draining node ")
                                + ChangeSummary.quote(call.parameter("node"))),
                new Route<>(
                                AdminOperation.GROUP_TRANSFER_LEADERSHIP,
                                LeaderRequest.class,
                                Done.class,
                                call -> ServingNode.admin(access, admin -> lead(admin, call)))
                        .describedAs(call -> "Make node "
                                + ChangeSummary.quote(call.request().node()) + " the leader of group "
                                + ChangeSummary.quote(call.parameter("group"))));
    }

    private RouteResult<ClusterView.Node> node(AdminService admin, ApiCall<Nothing> call) {
        return ClusterView.of(clusterName, admin.self(), admin.nodes(), List.of(), access.sealedNodes())
                .nodes()
                .stream()
                .filter(node -> node.name().equals(call.parameter("node")))
                .findFirst()
                .map(RouteResult::of)
                .orElseGet(() -> Parameters.noSuch("node"));
    }

    private static RouteResult<Done> drain(AdminService admin, ApiCall<DrainRequest> call) {
        return switch (admin.drain(call.parameter("node"), call.request().draining(), DEADLINE)) {
            case DrainAnswer.Done _ -> RouteResult.of(Done.DONE);
            case DrainAnswer.NoSuchNode _ -> RouteResult.refused(ProblemKind.NOT_FOUND, "There is no such node.");
            case DrainAnswer.Refused(String words) -> RouteResult.refused(ProblemKind.CONFLICT, words + ".");
            case DrainAnswer.Failed(Fault fault) -> timedOut(fault);
        };
    }

    private static RouteResult<Done> lead(AdminService admin, ApiCall<LeaderRequest> call) {
        return switch (admin.transferLeadership(
                call.parameter("group"), call.request().node(), DEADLINE)) {
            case Outcome.Done<Outcome.Unit> _ -> RouteResult.of(Done.DONE);
            case Outcome.Refused<Outcome.Unit>(Fault fault) -> refusedTransfer(fault);
        };
    }

    private static RouteResult<Done> refusedTransfer(Fault fault) {
        if (fault == Fault.ARGUMENTS_BAD) {
            return RouteResult.refused(ProblemKind.NOT_FOUND, "There is no such group or node.");
        }
        return fault == Fault.ACTION_PROHIBITED
                ? RouteResult.refused(
                        ProblemKind.CONFLICT,
                        "The target node is draining or not responding, or a transfer is already in progress.")
                : timedOut(fault);
    }

    private static RouteResult<Done> timedOut(Fault fault) {
        return new RouteResult.Refused<>(Problem.of(
                fault, "The node did not complete the operation in time. Check the cluster's status, and try again."));
    }
}
