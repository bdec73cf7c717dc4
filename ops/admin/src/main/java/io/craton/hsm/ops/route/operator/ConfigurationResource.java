package io.craton.hsm.ops.route.operator;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Shows this node's configuration. It contains file names but never file contents. The roles are those in force. */
public final class ConfigurationResource {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record View(
            String node,
            String cluster,
            int tokenGroups,
            int slots,
            List<Member> nodes,
            String dataDirectory,
            String keyFile,
            String gatewaySocket,
            int gatewayMaxConnections,
            String gatewayMinority,
            int cryptoThreads,
            long startSeconds,
            long stopSeconds,
            @Nullable Admin admin) {}

    record Member(String name, String host, int raftPort, int actorPort) {}

    record Admin(String host, int port, String certificate, boolean openMetrics, List<RoleEntry> roles) {}

    record RoleEntry(String group, List<String> roles) {}

    private final NodeConfiguration configuration;

    private final NodeAccess node;

    public ConfigurationResource(NodeConfiguration configuration, NodeAccess node) {
        this.node = node;
        this.configuration = configuration;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new SettingsRoutes(node)
                .read(AdminOperation.CONFIGURATION_SHOW, View.class, settings -> view(configuration, settings)));
    }

    private static View view(NodeConfiguration it, OperatorSettings settings) {
        return new View(
                it.node().name(),
                it.cluster().name(),
                it.cluster().tokenGroups(),
                it.cluster().slots(),
                it.cluster().nodes().stream()
                        .map(node -> new Member(node.name(), node.host(), node.raftPort(), node.actorPort()))
                        .toList(),
                it.node().dataDirectory().toString(),
                it.cluster().keyFile().toString(),
                it.gateway().socket().toString(),
                it.gateway().maxConnections(),
                it.gateway().minority().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                it.crypto().threads(),
                it.limits().start().toSeconds(),
                it.limits().stop().toSeconds(),
                it.admin().map(admin -> view(admin, settings)).orElse(null));
    }

    private static Admin view(NodeConfiguration.Admin it, OperatorSettings settings) {
        return new Admin(
                it.host(),
                it.port(),
                it.certificate().toString(),
                it.openMetrics(),
                settings.rolesAt(OperatorId.CERTIFICATE).entrySet().stream()
                        .filter(entry -> entry.getKey().kind() == Assignee.Kind.GROUP)
                        .map(entry -> new RoleEntry(
                                entry.getKey().name(),
                                SettingsRoutes.labels(entry.getValue()).stream()
                                        .sorted()
                                        .toList()))
                        .toList());
    }
}
