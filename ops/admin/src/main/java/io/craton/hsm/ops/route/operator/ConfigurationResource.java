package io.craton.hsm.ops.route.operator;

import io.craton.hsm.auth.OperatorId;
import io.craton.hsm.auth.settings.Assignee;
import io.craton.hsm.auth.settings.OperatorSettings;
import io.craton.hsm.ops.api.cluster.NodeApi;
import io.craton.hsm.ops.api.cluster.NodeApi.Configuration;
import io.craton.hsm.ops.api.cluster.NodeApi.ConfiguredAdmin;
import io.craton.hsm.ops.api.cluster.NodeApi.ConfiguredMember;
import io.craton.hsm.ops.api.cluster.NodeApi.GroupRoles;
import io.craton.hsm.ops.config.NodeConfiguration;
import io.craton.hsm.ops.route.NodeAccess;
import io.craton.hsm.ops.route.Route;
import java.util.List;
import java.util.Locale;

/** Shows this node's configuration. It contains file names but never file contents. The roles are those in force. */
public final class ConfigurationResource {

    private final NodeConfiguration configuration;

    private final NodeAccess node;

    public ConfigurationResource(NodeConfiguration configuration, NodeAccess node) {
        this.node = node;
        this.configuration = configuration;
    }

    public List<Route<?, ?>> routes() {
        return List.of(new SettingsRoutes(node).read(NodeApi.CONFIGURATION, settings -> view(configuration, settings)));
    }

    private static Configuration view(NodeConfiguration it, OperatorSettings settings) {
        return new Configuration(
                it.node().name(),
                it.cluster().name(),
                it.cluster().tokenGroups(),
                it.cluster().slots(),
                it.cluster().nodes().stream()
                        .map(node -> new ConfiguredMember(node.name(), node.host(), node.raftPort(), node.actorPort()))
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

    private static ConfiguredAdmin view(NodeConfiguration.Admin it, OperatorSettings settings) {
        return new ConfiguredAdmin(
                it.host(),
                it.port(),
                it.certificate().toString(),
                it.openMetrics(),
                settings.rolesAt(OperatorId.CERTIFICATE).entrySet().stream()
                        .filter(entry -> entry.getKey().kind() == Assignee.Kind.GROUP)
                        .map(entry -> new GroupRoles(
                                entry.getKey().name(),
                                SettingsRoutes.labels(entry.getValue()).stream()
                                        .sorted()
                                        .toList()))
                        .toList());
    }
}
