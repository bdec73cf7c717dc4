package io.craton.hsm.ops.setup.join;

import io.craton.hsm.ops.setup.cluster.Node;
import io.craton.hsm.ops.setup.files.SetupException;
import java.util.List;

/** What a join needs from the running cluster. Every method throws a {@link SetupException} if its request fails. */
public interface RunningCluster {
    /**
     * The nodes of the cluster.
     *
     * @param changing those of the {@code names} that are still being added or removed
     * @param level the cluster's feature level
     */
    record Members(List<String> names, List<String> changing, int level) {}

    /** Whether operators allow a node to be added. */
    sealed interface Approval {
        /** It has all its approvals, or needs none. */
        record Granted() implements Approval {}

        record Pending(String request) implements Approval {}

        /** The request was denied, or has expired. */
        record Denied(String request) implements Approval {}
    }

    Members members();

    boolean isReplacingKey();

    /** Files a request to add the node, if the cluster requires approval and there is no request yet. */
    Approval approval(Node node);

    /** Adds a running node. */
    void add(Node node);
}
