package io.craton.hsm.ops.approvals;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.auth.state.OperatorState.OperatorStateUnavailableException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Asks the members of the cluster for their runs. Thread-safe. */
public record MemberRuns(AdminService admin) implements ApprovalService.Runs {
    @Override
    public List<Long> running() {
        List<NodeAnswer> members = admin.nodes();
        List<NodeDescription> answered = members.stream()
                .flatMap(it -> it instanceof NodeAnswer.Described described
                        ? Stream.of(described.description())
                        : Stream.empty())
                .sorted(Comparator.comparing(it -> !it.node().equals(admin.self())))
                .toList();
        if (answered.size() <= members.size() / 2 || !answered.getFirst().node().equals(admin.self())) {
            throw new OperatorStateUnavailableException("no majority of nodes answers");
        }
        return answered.stream().map(NodeDescription::run).toList();
    }
}
