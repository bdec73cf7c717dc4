package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.craton.hsm.core.admin.AdminOperation;
import io.craton.hsm.ops.api.download.BundleArchive;
import io.craton.hsm.ops.api.download.NodeBundle;
import io.craton.hsm.ops.cli.certificate.CertificateText;
import io.craton.hsm.ops.cli.client.AdminClient;
import io.craton.hsm.ops.cli.client.ConnectionReport;
import io.craton.hsm.ops.cli.client.ConnectionSettings;
import io.craton.hsm.ops.cli.command.AdminCommand;
import io.craton.hsm.ops.cli.command.AlertText;
import io.craton.hsm.ops.cli.command.ClusterText;
import io.craton.hsm.ops.program.CliException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Adds the diagnostics of one endpoint to a support bundle. */
final class NodeCollector {
    /**
     * @param node the node's name, if it has answered
     * @param members the members of the cluster as the node knows them
     */
    record Result(
            String endpoint,
            String directory,
            Optional<String> node,
            List<String> members,
            List<String> files,
            List<NodeBundle.Missing> missing) {}

    private final ConnectionSettings settings;
    private final Optional<String> token;
    private final BundleArchive archive;
    private final String endpoint;
    private final String directory;

    /** @param settings with exactly one endpoint */
    NodeCollector(ConnectionSettings settings, Optional<String> token, BundleArchive archive) {
        this.settings = settings;
        this.token = token;
        this.archive = archive;
        this.endpoint = settings.endpoints().getFirst();
        this.directory =
                AdminCommand.encoded(endpoint.substring("https://".length())).replace("%3A", "_");
    }

    /** @throws UncheckedIOException if the archive cannot be written */
    Result collect() {
        NodeBundle bundle = new NodeBundle(archive, directory);
        bundle.attempt("everything", () -> collect(bundle));
        JsonNode cluster = bundle.cluster();
        if (!cluster.isMissingNode()) {
            bundle.add(
                    "status.txt",
                    String.join(
                            "\n",
                            ClusterText.overview(cluster),
                            AlertText.details(cluster),
                            MembersText.of(cluster),
                            CertificateText.table(cluster)));
        }
        List<String> members = cluster.path("nodes")
                .valueStream()
                .map(it -> it.path("name").asText())
                .toList();
        return new Result(endpoint, directory, bundle.node(), members, bundle.files(), bundle.missing());
    }

    private void collect(NodeBundle bundle) throws IOException {
        try {
            ConnectionReport connection = ConnectionReport.ofEndpoint(settings);
            bundle.add("connection.txt", connection.text());
            if (connection.failure().isPresent()) {
                throw new IOException(connection.failure().get());
            }
            AdminClient client = new AdminClient(settings, token);
            bundle.collect(operation -> call(client, operation));
        } catch (CliException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static JsonNode call(AdminClient client, AdminOperation operation) throws IOException {
        try {
            if (operation == AdminOperation.METRICS_READ) {
                return JsonNodeFactory.instance.textNode(client.fetch(operation).text());
            }
            return NodeBundle.isHealthCheck(operation) ? client.fetch(operation).json() : client.call(operation);
        } catch (CliException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
