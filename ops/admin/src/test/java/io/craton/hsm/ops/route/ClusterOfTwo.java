package io.craton.hsm.ops.route;

import io.craton.hsm.actors.admin.AdminService;
import io.craton.hsm.actors.admin.NodeAnswer;
import io.craton.hsm.actors.admin.NodeDescription;
import io.craton.hsm.actors.edge.InMemoryNode;
import io.craton.hsm.core.hsm.HsmService;
import java.time.Instant;

/** The cluster of {@link FakeAdmin} for tests of other packages: n1 answers, n2 does not. */
public final class ClusterOfTwo {
    private final InMemoryNode node;
    private final AdminService admin;

    /** Without tokens. */
    public ClusterOfTwo() {
        this(InMemoryNode.blank());
    }

    public ClusterOfTwo(InMemoryNode node) {
        this.node = node;
        this.admin = new FakeAdmin(node);
    }

    public AdminService admin() {
        return admin;
    }

    public HsmService hsm() {
        return node.service();
    }

    /** The node that answers. */
    public NodeDescription self() {
        return admin.nodes().stream()
                .flatMap(answer -> answer instanceof NodeAnswer.Described(NodeDescription described, Instant _)
                        ? java.util.stream.Stream.of(described)
                        : java.util.stream.Stream.empty())
                .findFirst()
                .orElseThrow();
    }
}
