package io.craton.hsm.ops.route.cluster;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.MembersAnswer;
import io.craton.hsm.actors.admin.NewNode;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.core.Wording;
import io.craton.hsm.core.fault.ProblemKind;
import io.craton.hsm.core.fault.Refusal;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.AddRequest;
import io.craton.hsm.ops.api.cluster.NodeApi.MemberChange;
import io.craton.hsm.ops.api.cluster.NodeApi.RemoveRequest;
import io.craton.hsm.ops.route.ApiCall;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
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

    private final NodeAccess access;

    public MembersResource(NodeAccess access) {
        this.access = access;
    }

    public List<Route<?, ?>> routes() {
        return List.of(
                Route.of(NodeApi.ADD, call -> add(access.serving().admin(), call))
                        .describedAs(call ->
                                "Add node " + Wording.quote(call.request().name()) + " at "
                                        + Wording.quote(call.request().host())
                                        + " to the cluster: it receives a copy of all tokens"),
                Route.of(NodeApi.REMOVE, call -> remove(access.serving().admin(), call))
                        .describedAs(
                                call -> "Remove node " + Wording.quote(call.parameter("node")) + " from the cluster"
                                        + (call.request().force()
                                                ? ", even if the cluster can then tolerate no failure"
                                                : "")
                                        + ". Its audit log is on no other node, and can then no longer be searched or exported"));
    }

    private MemberChange add(AdminService admin, ApiCall<AddRequest> call) {
        AddRequest request = call.request();
        UnknownOutcome.checkBy(call, _ -> isMember(request.name()));
        return answer(
                request.name(),
                true,
                admin.addNode(
                        new NewNode(request.name(), request.host(), request.raftPort(), request.actorPort()),
                        DEADLINE));
    }

    private MemberChange remove(AdminService admin, ApiCall<RemoveRequest> call) {
        String node = call.parameter("node");
        UnknownOutcome.checkBy(call, _ -> !isMember(node));
        return answer(node, false, admin.removeNode(node, call.request().force(), DEADLINE));
    }

    /** Whether the leader of meta counts the node as a member that is not being removed. */
    private boolean isMember(String name) {
        return access.serving().admin().nodes().stream()
                .flatMap(answer ->
                        answer instanceof NodeAnswer.Described it ? it.description().groups().stream() : Stream.empty())
                .filter(group -> group.name().equals("meta") && group.role() == NodeDescription.Role.LEADER)
                .max(Comparator.comparingLong(NodeDescription.Group::term))
                .map(meta -> meta.members().stream()
                        .anyMatch(member ->
                                member.name().equals(name) && member.stay() == NodeDescription.MemberStatus.STAYS))
                .orElseThrow(() -> new Refusal(ProblemKind.UNAVAILABLE, "No leader of meta is known."));
    }

    private static MemberChange answer(String node, boolean isMember, MembersAnswer answer) {
        String words = answer.words() + ".";
        return switch (answer.kind()) {
            case AGREED -> new MemberChange(node, isMember, words);
            case REFUSED -> throw Refusal.conflict(words);
            case UNAVAILABLE -> throw new Refusal(ProblemKind.UNAVAILABLE, words);
        };
    }
}
