package io.craton.hsm.ops.api.status;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's status, as served on its status socket and printed by {@code status -o json}. It contains no token, label or
 * key names.
 *
 * @param pid 0 if the node is not running
 * @param state {@code starting}, {@code sealed}, {@code serving}, {@code waiting} (for a leader), {@code no-majority} (no leader for
 *     longer than an election), {@code error} (a self-test failed) or {@code stopping}; an unresponsive node is {@code
 *     silent} if its process exists and {@code down} otherwise
 * @param reason why the node is not serving, for operators; absent if the state is self-explanatory. A serving
 *     node has a reason only if its disk or its files have a fault
 * @param serving whether the node is serving PKCS#11 requests
 * @param adminUrl the URL of the administration API; absent if it is disabled or the node did not respond
 * @param kmsUrl the URL of the KMS listener; absent in the same cases
 * @param groupsLed the groups that this node leads and that are ready for writes
 */
@JsonPropertyOrder({
    "name",
    "pid",
    "serving",
    "state",
    "reason",
    "version",
    "groupsLed",
    "gatewaySocket",
    "adminUrl",
    "kmsUrl",
    "groups"
})
public record NodeReport(
        String name,
        long pid,
        boolean serving,
        String state,
        @Nullable String reason,
        @Nullable String version,
        List<String> groupsLed,
        @Nullable String gatewaySocket,
        @Nullable String adminUrl,
        @Nullable String kmsUrl,
        List<Group> groups) {

    public NodeReport {
        groupsLed = List.copyOf(groupsLed);
        groups = List.copyOf(groups);
    }

    /**
     * The status of this node's replica of one Raft group.
     *
     * @param leader the name of the leader, if known
     * @param commitIndex the last log index known to be committed
     * @param appliedIndex the last log index applied on this node
     * @param changedIndex the last log index that changed the replica's state
     * @param digest SHA-256 over all changes up to {@code changedIndex}; equal on all nodes at the same index
     */
    @JsonPropertyOrder({"group", "role", "term", "leader", "commitIndex", "appliedIndex", "changedIndex", "digest"})
    public record Group(
            String group,
            String role,
            long term,
            @Nullable String leader,
            long commitIndex,
            long appliedIndex,
            long changedIndex,
            String digest) {}

    /** The report for a node that did not respond. */
    public static NodeReport down(String name, long pid, String reason, @Nullable String gatewaySocket) {
        return new NodeReport(
                name,
                pid,
                false,
                pid == 0 ? "down" : "silent",
                reason,
                null,
                List.of(),
                gatewaySocket,
                null,
                null,
                List.of());
    }
}
