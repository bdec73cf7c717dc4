package io.craton.hsm.ops.cli.cluster;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.craton.hsm.ops.api.Empty;
import io.craton.hsm.ops.api.Endpoint;
import io.craton.hsm.ops.api.cluster.ClusterView;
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
import org.jspecify.annotations.Nullable;

/** Adds the diagnostics of one endpoint to a support bundle. */
final class NodeCollector {
    /**
     * @param node the node's name, if it has answered
     * @param members the members of the cluster as the node knows them
     */
    record Result(
            String endpoint,
            String directory,
            @Nullable String node,
            @JsonIgnore List<String> members,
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
        bundle.cluster()
                .ifPresent(cluster -> bundle.add(
                        "status.txt",
                        String.join(
                                "\n",
                                ClusterText.overview(cluster),
                                AlertText.details(cluster.alerts()),
                                ClusterText.details(cluster),
                                CertificateText.table(cluster))));
        List<String> members = bundle.cluster().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .map(ClusterView.Node::name)
                .toList();
        return new Result(endpoint, directory, bundle.node().orElse(null), members, bundle.files(), bundle.missing());
    }

    private void collect(NodeBundle bundle) throws IOException {
        try {
            ConnectionReport connection = ConnectionReport.ofEndpoint(settings);
            bundle.add("connection.txt", connection.text());
            if (connection.failure().isPresent()) {
                throw new IOException(connection.failure().get());
            }
            bundle.collect(new Source(new AdminClient(settings, token)));
        } catch (CliException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private record Source(AdminClient client) implements NodeBundle.Source {
        @Override
        public <R extends Record> R call(Endpoint<Empty, R> endpoint) throws IOException {
            return ask(() -> client.call(endpoint)).value();
        }

        @Override
        public String metrics() throws IOException {
            return ask(client::metrics);
        }

        private static <T> T ask(AdminClient.Attempt<T> request) throws IOException {
            try {
                return request.make();
            } catch (CliException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }
}
