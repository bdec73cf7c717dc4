package io.craton.hsm.ops.api;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.core.admin.AdminOperation;
import java.time.Duration;
import java.util.List;

/**
 * Adds and removes nodes. The response is sent when the cluster has committed the decision; the change then runs in the
 * background.
 */
final class MembersResource {
    private static final Duration DEADLINE = Duration.ofSeconds(12);

    record AddRequest(String name, String host, Integer raftPort, Integer actorPort) implements Route.OnRecord {}

    /** @param force remove the node even if the cluster can then tolerate no failure */
    record RemoveRequest(Boolean force) implements Route.OnRecord {}

    /** @param words one sentence that says what happens next */
    record Accepted(String words) {}

    private final NodeAccess access;

    MembersResource(NodeAccess access) {
        this.access = access;
    }

    List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.NODE_ADD,
                                AddRequest.class,
                                Accepted.class,
                                call -> ServingNode.admin(access, admin -> add(admin, call.request())))
                        .describedAs(call ->
                                "Add node " + ChangeSummary.quote(call.request().name()) + " at "
                                        + ChangeSummary.quote(call.request().host())
                                        + " to the cluster: it receives a copy of all tokens"),
                new Route<>(
                                AdminOperation.NODE_REMOVE,
                                RemoveRequest.class,
                                Accepted.class,
                                call -> ServingNode.admin(
                                        access,
                                        admin -> answer(admin.removeNode(
                                                call.parameter("node"),
                                                call.request().force(),
                                                DEADLINE))))
                        .describedAs(call ->
                                "Remove node " + ChangeSummary.quote(call.parameter("node")) + " from the cluster"
                                        + (call.request().force()
                                                ? ", even if the cluster can then tolerate no failure"
                                                : "")));
    }

    private static RouteResult<Accepted> add(AdminService admin, AddRequest request) {
        return answer(admin.addNode(
                new NewNode(request.name(), request.host(), request.raftPort(), request.actorPort()), DEADLINE));
    }

    private static RouteResult<Accepted> answer(MembersAnswer answer) {
        String words = answer.words() + ".";
        return switch (answer.kind()) {
            case AGREED -> RouteResult.of(new Accepted(words));
            case REFUSED -> RouteResult.refused(ProblemKind.CONFLICT, words);
            case UNAVAILABLE -> RouteResult.refused(ProblemKind.UNAVAILABLE, words);
        };
    }
}
