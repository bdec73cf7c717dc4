package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.OnRecord;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import io.craton.hsm.ops.route.ServingNode;
import io.craton.hsm.ops.route.UnknownOutcome;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds and removes nodes. The response is sent when the cluster has committed the decision; the change then runs in the
 * background.
 */
public final class MembersResource {
    private static final Duration DEADLINE = Duration.ofSeconds(12);

    record AddRequest(String name, String host, Integer raftPort, Integer actorPort) implements OnRecord {}

    /** @param force remove the node even if the cluster can then tolerate no failure */
    record RemoveRequest(Boolean force) implements OnRecord {}

    /** @param words one sentence that says what happens next */
    record Accepted(String words) {}

    private final NodeAccess access;

    public MembersResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                new Route<>(
                                AdminOperation.NODE_ADD,
                                AddRequest.class,
                                Accepted.class,
                                call -> add(ServingNode.admin(access), call))
                        .describedAs(call ->
                                "Add node " + Wording.quote(call.request().name()) + " at "
                                        + Wording.quote(call.request().host())
                                        + " to the cluster: it receives a copy of all tokens"),
                new Route<>(
                                AdminOperation.NODE_REMOVE,
                                RemoveRequest.class,
                                Accepted.class,
                                call -> remove(ServingNode.admin(access), call))
                        .describedAs(
                                call -> "Remove node " + Wording.quote(call.parameter("node")) + " from the cluster"
                                        + (call.request().force()
                                                ? ", even if the cluster can then tolerate no failure"
                                                : "")
                                        + ". Its audit log is on no other node, and can then no longer be searched or exported"));
    }

    private Accepted add(AdminService admin, ApiCall<AddRequest> call) {
        AddRequest request = call.request();
        UnknownOutcome.checkBy(call, _ -> isMember(request.name()));
        return answer(admin.addNode(
                new NewNode(request.name(), request.host(), request.raftPort(), request.actorPort()), DEADLINE));
    }

    private Accepted remove(AdminService admin, ApiCall<RemoveRequest> call) {
        String node = call.parameter("node");
        UnknownOutcome.checkBy(call, _ -> !isMember(node));
        return answer(admin.removeNode(node, call.request().force(), DEADLINE));
    }

    /** Whether the leader of meta counts the node as a member that is not being removed. */
    private boolean isMember(String name) {
        return ServingNode.admin(access).nodes().stream()
                .flatMap(answer ->
                        answer instanceof NodeAnswer.Described it ? it.description().groups().stream() : Stream.empty())
                .filter(group -> group.name().equals("meta") && group.role() == NodeDescription.Role.LEADER)
                .max(Comparator.comparingLong(NodeDescription.Group::term))
                .map(meta -> meta.members().stream()
                        .anyMatch(member ->
                                member.name().equals(name) && member.stay() == NodeDescription.MemberStatus.STAYS))
                .orElseThrow(() -> new Refusal(ProblemKind.UNAVAILABLE, "No leader of meta is known."));
    }

    private static Accepted answer(MembersAnswer answer) {
        String words = answer.words() + ".";
        return switch (answer.kind()) {
            case AGREED -> new Accepted(words);
            case REFUSED -> throw Refusal.conflict(words);
            case UNAVAILABLE -> throw new Refusal(ProblemKind.UNAVAILABLE, words);
        };
    }
}
