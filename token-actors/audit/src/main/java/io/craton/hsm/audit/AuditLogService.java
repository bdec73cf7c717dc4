package io.craton.hsm.audit;

import io.craton.hsm.actors.agreed.AgreedState;
import io.craton.hsm.core.audit.AuditTree;
import io.craton.hsm.core.audit.AuditTreeEvent;
import io.craton.hsm.formats.log.AuditFiles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gives operators access to the audit logs. Thread-safe.
 *
 * @param files this node's audit files
 * @param cluster the logs of all nodes
 * @param exports this node's export progress
 * @param state the audit tree; empty while this node is starting or the cluster has no tree yet
 * @param knownProblems the audit log problems of all nodes, as far as this node knows
 */
public record AuditLogService(
        AuditFiles files,
        ClusterLogs cluster,
        ExportProgress exports,
        Supplier<Optional<AgreedState<AuditTree, AuditTreeEvent>>> state,
        Supplier<List<AuditProblem>> knownProblems) {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    /** Does not block. */
    public List<AuditProblem> problems() {
        return knownProblems.get();
    }

    /** Reads the cluster's audit tree. Blocks. */
    public Optional<AuditTree> tree() throws AgreedState.UnavailableException {
        Optional<AgreedState<AuditTree, AuditTreeEvent>> present = state.get();
        return present.isEmpty() ? Optional.empty() : Optional.of(present.get().read(TIMEOUT));
    }

    /**
     * Removes a node's log from the tree's state, so that the log can start over or is no longer reported as silent.
     * Blocks.
     *
     * @return whether the tree had an entry for the node
     */
    public boolean renew(String node) throws AgreedState.UnavailableException {
        Optional<AgreedState<AuditTree, AuditTreeEvent>> present = state.get();
        return present.isPresent() && renew(present.get(), node);
    }

    /** As {@link #renew(String)}. */
    public static boolean renew(AgreedState<AuditTree, AuditTreeEvent> state, String node)
            throws AgreedState.UnavailableException {
        return state.change(
                TIMEOUT,
                tree -> tree.log(node).isEmpty()
                        ? new AgreedState.Change<>(List.of(), false)
                        : new AgreedState.Change<>(List.of(new AuditTreeEvent.Renewed(node)), true));
    }
}
