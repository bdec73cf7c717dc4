package io.craton.hsm.ops.api.cluster;

import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.AuditedRequest;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.HasMessage;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operations on single nodes. Those without the path variable {@code node} concern the node that gets the request. */
public final class NodeApi {
    public static final Endpoint<Empty, ClusterView.Node> SHOW =
            new Endpoint<>(AdminOperation.NODE_SHOW, Empty.class, ClusterView.Node.class);
    public static final Endpoint<DrainRequest, Empty> DRAIN =
            new Endpoint<>(AdminOperation.NODE_DRAIN, DrainRequest.class, Empty.class);
    public static final Endpoint<LeaderRequest, Empty> TRANSFER_LEADERSHIP =
            new Endpoint<>(AdminOperation.GROUP_TRANSFER_LEADERSHIP, LeaderRequest.class, Empty.class);
    public static final Endpoint<AddRequest, MemberChange> ADD =
            new Endpoint<>(AdminOperation.NODE_ADD, AddRequest.class, MemberChange.class);
    public static final Endpoint<RemoveRequest, MemberChange> REMOVE =
            new Endpoint<>(AdminOperation.NODE_REMOVE, RemoveRequest.class, MemberChange.class);
    public static final Endpoint<Empty, NodeLog> LOG_SHOW =
            new Endpoint<>(AdminOperation.LOG_SHOW, Empty.class, NodeLog.class);
    public static final Endpoint<LogLevelRequest, NodeLog> LOG_SET_LEVEL =
            new Endpoint<>(AdminOperation.LOG_SET_LEVEL, LogLevelRequest.class, NodeLog.class);
    public static final Endpoint<Empty, Diagnostics> DIAGNOSTICS_COLLECT =
            new Endpoint<>(AdminOperation.DIAGNOSTICS_COLLECT, Empty.class, Diagnostics.class);
    public static final Endpoint<Empty, Configuration> CONFIGURATION =
            new Endpoint<>(AdminOperation.CONFIGURATION_SHOW, Empty.class, Configuration.class);

    public record DrainRequest(Boolean draining) implements AuditedRequest {}

    public record LeaderRequest(String node) implements AuditedRequest {}

    public record AddRequest(String name, String host, Integer raftPort, Integer actorPort) implements AuditedRequest {}

    /** @param force remove the node even if the cluster can then tolerate no failure */
    public record RemoveRequest(Boolean force) implements AuditedRequest {}

    /**
     * The cluster has decided the change, which now runs in the background. The status of the cluster shows its progress.
     *
     * @param member whether the node will be a member afterwards
     * @param words what happens next
     */
    public record MemberChange(String node, boolean member, String words) implements HasMessage {}

    /** @param minutes how long the level applies */
    public record LogLevelRequest(String level, @Nullable Integer minutes) implements AuditedRequest {}

    public record NodeLog(String node, List<ComponentLevel> components) {}

    /** @param until when the normal level returns; absent if it applies now */
    public record ComponentLevel(
            String component, String level, @Nullable Instant until) {}

    /**
     * The last four fields are text for people to read; their format may change.
     *
     * @param time the node's clock
     */
    public record Diagnostics(
            String node,
            String version,
            Instant time,
            String configuration,
            String process,
            String log,
            String threads) {}

    public record Configuration(
            String node,
            String cluster,
            int tokenGroups,
            int slots,
            List<ConfiguredMember> nodes,
            String dataDirectory,
            String keyFile,
            String gatewaySocket,
            int gatewayMaxConnections,
            String gatewayMinority,
            int cryptoThreads,
            long startSeconds,
            long stopSeconds,
            @Nullable ConfiguredAdmin admin) {}

    public record ConfiguredMember(String name, String host, int raftPort, int actorPort) {}

    public record ConfiguredAdmin(
            String host, int port, String certificate, boolean openMetrics, List<GroupRoles> roles) {}

    public record GroupRoles(String group, List<String> roles) {}

    private NodeApi() {}
}
