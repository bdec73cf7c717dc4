package io.craton.hsm.raft;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The condition of the files of a node's replicas. Each text is one line that names the group.
 *
 * @param faults the replicas that are damaged or have stopped, and why
 * @param rebuilds the replicas that were set aside at the start of this node, and why
 * @param needsRestart whether a replica has stopped, and closing and starting the node brings it back
 */
public record StorageStatus(List<String> faults, List<Rebuild> rebuilds, boolean needsRestart, Scrub scrub) {
    public StorageStatus {
        faults = List.copyOf(faults);
        rebuilds = List.copyOf(rebuilds);
    }

    /** @param finished when the replica had caught up; empty until then */
    public record Rebuild(GroupId group, String reason, Optional<Instant> finished) {
        public String describe() {
            return "the replica of " + group
                    + (finished.isPresent()
                            ? " was rebuilt"
                            : " is being rebuilt, which needs a majority of other nodes")
                    + ": " + reason;
        }
    }

    /**
     * The work of the background scrub since the start of this node.
     *
     * @param passes completed passes over all replicas
     */
    public record Scrub(long passes, long bytes, Optional<Instant> lastPass) {}
}
