package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.admin.NodeCondition;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.cluster.Health;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingServices;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Health checks: 200 for healthy, 503 otherwise. They need no sign-in, because load balancers call them. They use this
 * node's local state, except for the two that need a {@link ConditionCheck}.
 */
public final class HealthResource {

    private final NodeAccess access;
    private final ConditionCheck stop = new ConditionCheck(NodeCondition.SAFE_TO_STOP, System::nanoTime);
    private final ConditionCheck serving = new ConditionCheck(NodeCondition.SERVING, System::nanoTime);

    /** Stays true: a node that falls behind later must not lose its applications while the cluster is busy. */
    private volatile boolean caughtUpOnce;

    public HealthResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                route(AdminOperation.HEALTH_LIVE, _ -> new Health(true, "the process is running")),
                route(AdminOperation.HEALTH_READY, this::readyAndCaughtUp),
                route(AdminOperation.HEALTH_QUORUM, HealthResource::quorum),
                route(AdminOperation.HEALTH_SELF_TEST, HealthResource::selfTest),
                route(AdminOperation.HEALTH_SEALED, _ -> new Health(true, "unsealed: the node has the cluster key")),
                route(AdminOperation.HEALTH_SAFE_TO_STOP, _ -> safeToStop()));
    }

    /** An orchestrator restarts the next node as soon as this one is ready, so it must have caught up by then. */
    private Health readyAndCaughtUp(NodeDescription node) {
        Health health = ready(node, access.local().status().whyNotServing());
        if (!health.ok() || caughtUpOnce) {
            return health;
        }
        if (access.ifServing(ServingServices::admin).filter(this::hasCaughtUp).isEmpty()) {
            return new Health(false, "the node is catching up with the other nodes");
        }
        caughtUpOnce = true;
        return health;
    }

    private boolean hasCaughtUp(AdminService admin) {
        return serving.isMetIn(admin.self(), admin.lastKnown()) || serving.isMetNow(admin.self(), admin::nodes);
    }

    /**
     * The last known status can be seconds old, so it is enough only for "no". The reason is withheld, because it would
     * tell anyone which other node is down.
     */
    private Health safeToStop() {
        boolean safe = access.ifServing(ServingServices::admin)
                .filter(admin ->
                        stop.isMetIn(admin.self(), admin.lastKnown()) && stop.isMetNow(admin.self(), admin::nodes))
                .isPresent();
        return safe
                ? new Health(true, "the node is safe to stop")
                : new Health(false, "the node is not safe to stop; the status of the cluster shows why");
    }

    private Route<Empty, Health> route(AdminOperation operation, Function<NodeDescription, Health> check) {
        return Route.of(
                Health.endpoint(operation),
                _ -> check.apply(access.local().status().describe()));
    }

    static Health ready(NodeDescription node, Optional<String> reason) {
        if (node.draining()) {
            return new Health(false, "the node is draining");
        }
        return node.serving()
                ? new Health(true, "the node is serving applications")
                : new Health(
                        false,
                        "the node is not serving applications"
                                + reason.map(": "::concat).orElse(""));
    }

    static Health quorum(NodeDescription node) {
        List<String> leaderless = node.groups().stream()
                .filter(group -> group.leader().isEmpty())
                .map(NodeDescription.Group::name)
                .toList();
        return leaderless.isEmpty()
                ? new Health(true, "every group has a leader")
                : new Health(false, "no majority: there is no leader for " + String.join(", ", leaderless));
    }

    static Health selfTest(NodeDescription node) {
        long usable =
                node.backends().stream().filter(NodeDescription.Backend::usable).count();
        int all = node.backends().size();
        return new Health(
                usable == all && all > 0, usable + " of " + all + " backends passed their self-tests and are in use");
    }
}
